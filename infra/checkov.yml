# checkov's settings, with the reason for each skipped check. Where the reason names a test, that test inspects every
# environment as applied, whereas checkov sees only modules with unknown variables.
directory: [.]
framework: [terraform]
skip-path: [tests, mocks]
compact: true
quiet: true
skip-download: true
skip-check:
  # dev is deletable and has no replicas. tests/test_rules.py checks where these settings are required.
  - CKV_AWS_150 # load balancer: deletion protection
  - CKV_AWS_157 # Postgres: a standby
  - CKV_AWS_293 # Postgres: deletion protection
  - CKV2_AWS_50 # Redis: failover
  # False positives: checkov does not follow lists and loops that generate several rules or resources.
  - CKV_AWS_192 # AWSManagedRulesKnownBadInputsRuleSet, against Log4j, is in modules/edge/firewall.tf
  - CKV2_AWS_47 # the same rule set
  - CKV2_AWS_5 # every security group is attached to a resource
  # tests/test_rules.py is stricter.
  - CKV_AWS_355 # `*` is allowed only for actions without resource-level permissions
  - CKV_AWS_158 # only the WAF log uses AWS's default key, because it is in another region than our key
  # Datadog's AWS account may assume its role only with our external id.
  - CKV_AWS_61
  # Access logs would store visitors' IP addresses. Blocked requests are logged, and usher counts the rest.
  - CKV_AWS_86 # CloudFront: access log
  - CKV_AWS_91 # load balancer: access log
  # usher serves plain HTTP, but only inside private subnets and security groups (docs/aws.md).
  - CKV_AWS_378
  # The container has no shell, so there are no ECS Exec sessions to log.
  - CKV_AWS_224 # ECS: log of sessions
  # The Datadog sidecar and ECS already report these metrics, and Container Insights is billed per metric.
  - CKV_AWS_65 # Container Insights
  # usher handles every path itself, and visitors may come from any country.
  - CKV_AWS_305 # CloudFront: default root object
  - CKV_AWS_374 # CloudFront: geo restriction
  # The standby region has its own distribution, because it has a separate log with its own writer.
  - CKV_AWS_310 # CloudFront: origin failover
  # Subdomains of the same domain might not support HTTPS.
  - CKV_AWS_259 # Strict-Transport-Security for subdomains, too
  # Database Insights already shows slow queries, without an extra agent.
  - CKV_AWS_118 # Postgres: enhanced monitoring
  # Lambda invocations are retried automatically, and the code is built from this folder at apply time.
  - CKV_AWS_115 # reserved concurrency, which a new account cannot set
  - CKV_AWS_116 # dead letters
  - CKV_AWS_272 # signed code
  - CKV_AWS_50 # X-Ray
  # A month of logs is enough for debugging. Logs about openings are retained for a year.
  - CKV_AWS_338
  # Only the image build step runs in privileged mode, which Docker needs.
  - CKV_AWS_316
  # The pipeline's artifacts can be rebuilt from the source.
  - CKV_AWS_18 # access log
  - CKV_AWS_144 # another region
  - CKV2_AWS_62 # notifications
