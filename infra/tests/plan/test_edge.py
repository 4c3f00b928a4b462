"""CloudFront, its firewall, and the load balancer's settings. tests/running checks the routing with real requests."""

from fnmatch import fnmatchcase
from typing import Any

import pytest

from applied import ENVIRONMENTS, root

ALL_METHODS = {"GET", "HEAD", "OPTIONS", "PUT", "POST", "PATCH", "DELETE"}
# The ids of AWS's managed policies.
ALL_VIEWER, CACHING_DISABLED = "216adef6-5c7f-47e4-b989-5492eafa07d3", "4135ea2d-6df8-44a3-9df3-4b5a84be39ad"


def behaviour(path: str) -> Any:
    distribution = root("prod").one("aws_cloudfront_distribution")
    ordered = [it for it in distribution["ordered_cache_behavior"] if fnmatchcase(path, it["path_pattern"])]
    return [*ordered, *distribution["default_cache_behavior"]][0]


@pytest.mark.parametrize(
    ("path", "methods", "is_cached"),
    [
        ("/v1/openings/concert/tickets/1", ALL_METHODS, True),
        ("/web/page.js", {"GET", "HEAD"}, True),
        ("/v1/openings/concert/updates", {"GET"}, False),
        ("/gate/shop/forward-auth", ALL_METHODS, False),
    ],
)
def test_cloudfront_passes_on_each_route_with_its_methods_and_headers(
    path: str, methods: set[str], *, is_cached: bool
) -> None:
    found, headers = behaviour(path), root("prod").one("aws_cloudfront_response_headers_policy")
    assert methods <= set(found["allowed_methods"]) and set(found["cached_methods"]) == {"GET", "HEAD"}
    assert found["origin_request_policy_id"] == ALL_VIEWER
    as_usher_says = root("prod").one("aws_cloudfront_cache_policy")["id"]
    assert found["cache_policy_id"] == (as_usher_says if is_cached else CACHING_DISABLED)
    assert found["compress"] == is_cached, "only cached paths may be compressed: compression buffers event streams"
    assert found["response_headers_policy_id"] == headers["id"]
    assert (
        headers["security_headers_config"][0]["strict_transport_security"][0]["access_control_max_age_sec"] >= 31536000
    )


def test_cloudfront_caches_only_what_usher_allows_and_separately_per_credential() -> None:
    policy = root("prod").one("aws_cloudfront_cache_policy")
    assert (policy["min_ttl"], policy["default_ttl"]) == (0, 0) and policy["max_ttl"] >= 86400
    [key] = policy["parameters_in_cache_key_and_forwarded_to_origin"]
    assert key["query_strings_config"][0]["query_string_behavior"] == "all" and key["enable_accept_encoding_gzip"]
    # Any other header or cookie in the cache key would give each visitor a separate cache entry.
    assert [headers["items"] for headers in key["headers_config"][0]["headers"]] == [["Authorization"]]
    assert key["cookies_config"][0]["cookie_behavior"] == "none"
    errors = root("prod").one("aws_cloudfront_distribution")["custom_error_response"]
    assert {404, 500, 502, 503, 504} <= {it["error_code"] for it in errors}
    assert all(it["error_caching_min_ttl"] == 0 and not it["response_code"] for it in errors)


@pytest.mark.parametrize("name", ENVIRONMENTS)
def test_the_domain_is_served_worldwide_behind_the_firewall(name: str) -> None:
    distribution = root(name).one("aws_cloudfront_distribution")
    assert distribution["enabled"] and distribution["aliases"] == ["tickets.example.com"]
    assert distribution["web_acl_id"] == root(name).one("aws_wafv2_web_acl")["arn"]
    assert distribution["price_class"] == "PriceClass_All" and distribution["http_version"].startswith("http2")
    assert distribution["restrictions"][0]["geo_restriction"][0]["restriction_type"] == "none"
    assert distribution["viewer_certificate"][0]["ssl_support_method"] == "sni-only", (
        "dedicated IPs cost 600 USD a month"
    )
    for it in root(name).within("module.edge").all("aws_acm_certificate", "aws_wafv2_web_acl"):
        assert it.values["region"] == "us-east-1"
    assert {it.values["validation_method"] for it in root(name).all("aws_acm_certificate")} == {"DNS"}
    if name != "dr":
        records = root(name).within("module.edge.aws_route53_record").by("type", "aws_route53_record")
        targets = {kind: it["alias"][0]["name"] for kind, it in records.items()}
        assert targets == dict.fromkeys(("A", "AAAA"), distribution["domain_name"]) and distribution["is_ipv6_enabled"]


def test_the_firewall_blocks_floods_and_attacks_but_not_ushers_own_requests() -> None:
    firewall = root("prod").one("aws_wafv2_web_acl")
    rules = {it["name"].removeprefix("AWSManagedRules"): it for it in firewall["rule"]}
    floods = rules.pop("floods")
    [limit] = floods["statement"][0]["rate_based_statement"]
    assert firewall["default_action"][0]["allow"] and floods["action"][0]["block"]
    assert (limit["aggregate_key_type"], limit["evaluation_window_sec"]) == ("IP", 300)
    assert 700_000 <= limit["limit"] <= 2_000_000, "the limit must allow a school's 700,000 requests from one address"
    assert all(it["override_action"][0]["none"] for it in rules.values())
    counted = {
        name: {one["name"] for one in it["statement"][0]["managed_rule_group_statement"][0]["rule_action_override"]}
        for name, it in rules.items()
    }
    sizes = {f"SizeRestrictions_{part}" for part in ("BODY", "QUERYSTRING", "URIPATH", "Cookie_HEADER")}
    assert counted == {
        "AmazonIpReputationList": set(),
        "KnownBadInputsRuleSet": set(),
        "CommonRuleSet": sizes | {"NoUserAgent_HEADER"},
    }


def flood_limit(name: str) -> int:
    [floods] = [it for it in root(name).one("aws_wafv2_web_acl")["rule"] if it["name"] == "floods"]
    return int(floods["statement"][0]["rate_based_statement"][0]["limit"])


def test_the_default_flood_limit_allows_a_chains_staff_behind_one_address() -> None:
    """The requests per minute are those of the busiest screens in docs/operate/sizing.md."""
    venue_per_minute = 4 * 350 + 80
    assert flood_limit("dev") >= 190 * venue_per_minute * 5


def test_the_flood_limit_can_be_set() -> None:
    assert flood_limit("prod") == 1_500_000


def test_the_firewall_logs_only_blocked_requests_and_no_credentials_or_queue_tickets() -> None:
    logging = root("prod").one("aws_wafv2_web_acl_logging_configuration")
    redacted = logging["redacted_fields"]
    headers = {header["name"] for it in redacted for header in it["single_header"]}
    assert headers == {"authorization", "cookie", "referer", "x-forwarded-uri"}
    assert any(it["uri_path"] for it in redacted) and any(it["query_string"] for it in redacted)
    assert logging["logging_filter"][0]["default_behavior"] == "DROP"


def test_the_firewall_keeps_no_request_samples_because_they_hold_api_keys() -> None:
    firewall = root("prod").one("aws_wafv2_web_acl")
    sampling = {it["visibility_config"][0]["sampled_requests_enabled"] for it in [firewall, *firewall["rule"]]}
    assert sampling == {False}


def test_usher_learns_the_viewers_address_and_trusts_only_its_own_network() -> None:
    assert [it["event_type"] for it in behaviour("/v1/openings")["function_association"]] == ["viewer-request"]
    assert not behaviour("/gate/shop/check")["function_association"], (
        "gate checks must keep the proxy's X-Forwarded-For"
    )
    assert root("prod").one("aws_cloudfront_function")["publish"] is not False
    balancer = root("prod").one("aws_lb")
    assert balancer["xff_header_processing_mode"] == "preserve" and balancer["drop_invalid_header_fields"]
    trusted = dict(root("prod").settings())["command"]["USHER_LIMITS__TRUSTED_PROXIES"]
    assert trusted == f'["{root("prod").one("aws_vpc")["cidr_block"]}"]'


def test_timeouts_let_event_streams_and_slow_commands_through() -> None:
    """Event streams send every 15 seconds. Each proxy must close an idle connection before its upstream does."""
    [origin] = root("prod").one("aws_cloudfront_distribution")["origin"][0]["vpc_origin_config"]
    idle_s = root("prod").one("aws_lb")["idle_timeout"]
    assert origin["origin_read_timeout"] >= 45 and origin["origin_keepalive_timeout"] < idle_s and 45 <= idle_s <= 60


@pytest.mark.parametrize(
    ("method", "path", "target"),
    [
        ("GET", "/v1/openings", "query"),
        ("HEAD", "/openings/concert", "query"),
        ("PUT", "/v1/openings/concert/tickets/1", "command"),
        ("DELETE", "/v1/openings/concert/holds/1", "command"),
        ("GET", "/v1/openings/concert/updates", "updates"),
        ("GET", "/.well-known/jwks.json", "command"),
        ("GET", "/gate/shop/check", "command"),
        *(("GET", path, None) for path in ("/metrics", "/health/ready", "/health/projector", "/health/watch")),
    ],
)
def test_the_load_balancer_routes_by_method_and_hides_operational_routes(
    method: str, path: str, target: str | None
) -> None:
    def holds(condition: Any) -> bool:
        tests = [(method, it) for it in condition["http_request_method"]]
        tests += [(path, it) for it in condition["path_pattern"]]
        return all(any(fnmatchcase(value, pattern) for pattern in it["values"]) for value, it in tests)

    rules = sorted(root("prod").by("priority", "aws_lb_listener_rule").items())
    actions = [rule["action"][0] for _, rule in rules if all(map(holds, rule["condition"]))]
    action = [*actions, *root("prod").one("aws_lb_listener")["default_action"]][0]
    assert (action["target_group_arn"].split("/")[1] if action["type"] == "forward" else None) == target
