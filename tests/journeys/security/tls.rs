//! TLS and every supported authentication method, for Kafka, Redis and Postgres.

use std::fs;
use std::process::Command;
use std::time::{Duration, Instant};

use sha2::{Digest, Sha256};
use sqlx::{AssertSqlSafe, Executor, Row};
use usher_testing::{ApiClient, Process, Stack, Visitor, Wait, free_port, until};

use crate::support::authority::{CLIENT_CREDENTIALS, CertificateAuthority, IdentityProvider, chown_if_root};
use crate::support::machine;
use crate::support::roles::{RoleProcesses, assert_full_purchase_flow};
use crate::support::servers::{Deployment, SharedFixture};

/// How long a connection problem may take to appear in the readiness check.
const DIAGNOSIS_TIMEOUT: Duration = Duration::from_secs(120);
/// A password with characters that are special in URLs, shells and SQL.
const PASSWORD: &str = r#"p@ss:/?#[ ]%25&='"\é"#;

/// How often the clients of [`Brokers::rotation_port`] must log in again.
pub(crate) const KAFKA_LOGIN_LIFETIME: Duration = Duration::from_secs(3);

/// One broker shared by all authentication tests.
pub(crate) static BROKERS: SharedFixture<Brokers> = SharedFixture::new();

/// One broker with a listener for each authentication method.
pub(crate) struct Brokers {
    pub(crate) stack: Stack,
    authority: CertificateAuthority,
    identity_provider: IdentityProvider,
    listener_ports: [u16; 5],
    /// The port of a SCRAM listener without TLS, for tests of password rotation.
    pub(crate) rotation_port: u16,
}

type EnvironmentSettings = Vec<(&'static str, String)>;

impl Brokers {
    pub(crate) fn start() -> Self {
        let (authority, identity_provider) = (CertificateAuthority::new(), IdentityProvider::start());
        authority.issue_certificate("broker", &["127.0.0.1"]);
        authority.issue_certificate("usher", &[]);
        let listener_ports = [(); 5].map(|()| free_port());
        let [tls, mutual, password, scram, token] = listener_ports;
        let rotation_port = free_port();
        let (keys, trusted) = (authority.file_path("broker.both.pem"), authority.file_path("authority.pem"));
        let module = "org.apache.kafka.common.security";
        let escaped = PASSWORD.replace('\\', r"\\").replace('"', "\\\"").replace('\\', r"\\");
        let escaped = escaped.replace('é', r"\u00e9");
        let provided = &identity_provider.address;
        let login_lifetime_ms = KAFKA_LOGIN_LIFETIME.as_millis();
        let settings = format!(
            "listeners=TLS://127.0.0.1:{tls},MUTUAL://127.0.0.1:{mutual},PASSWORD://127.0.0.1:{password},\
             SCRAM://127.0.0.1:{scram},TOKEN://127.0.0.1:{token},ROTATION://127.0.0.1:{rotation_port}\n\
             listener.security.protocol.map=TLS:SSL,MUTUAL:SSL,PASSWORD:SASL_SSL,SCRAM:SASL_SSL,TOKEN:SASL_SSL,\
             ROTATION:SASL_PLAINTEXT\n\
             ssl.keystore.type=PEM\nssl.keystore.location={keys}\n\
             ssl.truststore.type=PEM\nssl.truststore.location={trusted}\n\
             listener.name.mutual.ssl.client.auth=required\n\
             listener.name.password.sasl.enabled.mechanisms=PLAIN\n\
             listener.name.password.plain.sasl.jaas.config={module}.plain.PlainLoginModule required user_usher=\"{escaped}\";\n\
             listener.name.scram.sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512\n\
             listener.name.scram.scram-sha-256.sasl.jaas.config={module}.scram.ScramLoginModule required;\n\
             listener.name.scram.scram-sha-512.sasl.jaas.config={module}.scram.ScramLoginModule required;\n\
             listener.name.token.sasl.enabled.mechanisms=OAUTHBEARER\n\
             listener.name.token.oauthbearer.sasl.jaas.config={module}.oauthbearer.OAuthBearerLoginModule required;\n\
             listener.name.token.oauthbearer.sasl.server.callback.handler.class={module}.oauthbearer.OAuthBearerValidatorCallbackHandler\n\
             listener.name.token.sasl.oauthbearer.jwks.endpoint.url={provided}/keys\n\
             listener.name.token.sasl.oauthbearer.expected.audience=kafka\n\
             listener.name.token.sasl.oauthbearer.expected.issuer=test\n\
             listener.name.token.connections.max.reauth.ms=5000\n\
             listener.name.rotation.sasl.enabled.mechanisms=SCRAM-SHA-256\n\
             listener.name.rotation.scram-sha-256.sasl.jaas.config={module}.scram.ScramLoginModule required;\n\
             listener.name.rotation.connections.max.reauth.ms={login_lifetime_ms}\n\
             group.min.session.timeout.ms=6000\n"
        );
        let stack = Stack::with_kafka(&settings, &format!("{provided}/keys"));
        let tool = ["kafka", "ConfigCommand", "--alter", "--entity-type", "users"];
        for mechanism in ["SCRAM-SHA-256", "SCRAM-SHA-512"] {
            let user = format!("{mechanism}=[password=a-password]");
            stack.call(&[&tool[..], &["--entity-name", "usher", "--add-config", &user]].concat());
        }
        Self { stack, authority, identity_provider, listener_ports, rotation_port }
    }

    /// usher's settings for each authentication method.
    fn login_settings(&self) -> Vec<EnvironmentSettings> {
        let [tls, mutual, password, scram, token] = self.listener_ports.map(|port| {
            vec![
                ("USHER_KAFKA__BROKERS", format!("127.0.0.1:{port}")),
                ("USHER_KAFKA__SECURITY", "tls".to_owned()),
                ("USHER_KAFKA__CA_FILE", self.authority.file_path("authority.pem")),
            ]
        });
        let login = |mechanism: &str, password: &str| {
            vec![
                ("USHER_KAFKA__MECHANISM", mechanism.to_owned()),
                ("USHER_KAFKA__USERNAME", "usher".to_owned()),
                ("USHER_KAFKA__PASSWORD", password.to_owned()),
            ]
        };
        let certificate = vec![
            ("USHER_KAFKA__CERTIFICATE_FILE", self.authority.file_path("usher.pem")),
            ("USHER_KAFKA__KEY_FILE", self.authority.file_path("usher.key")),
        ];
        let client = vec![
            ("USHER_KAFKA__MECHANISM", "OAUTHBEARER".to_owned()),
            ("USHER_KAFKA__TOKEN_ENDPOINT", format!("{}/token", self.identity_provider.address)),
            ("USHER_KAFKA__CLIENT_ID", CLIENT_CREDENTIALS.0.to_owned()),
            ("USHER_KAFKA__CLIENT_SECRET", CLIENT_CREDENTIALS.1.to_owned()),
        ];
        vec![
            tls,
            [mutual, certificate].concat(),
            [password, login("PLAIN", PASSWORD)].concat(),
            [scram.clone(), login("SCRAM-SHA-256", "a-password")].concat(),
            [scram, login("SCRAM-SHA-512", "a-password")].concat(),
            [token, client].concat(),
        ]
    }
}

/// A deployment with additional `settings`.
async fn deployment_with(stack: &Stack, settings: &EnvironmentSettings) -> Deployment {
    let mut deployment = Deployment::on_servers(&stack.addresses()).await.with_one_partition();
    deployment.configure(settings);
    deployment
}

/// Starts a command instance that logs in with `settings`, and asserts that a join succeeds.
async fn start_and_join(brokers: &Brokers, settings: &EnvironmentSettings) -> (Process, ApiClient) {
    let deployment = deployment_with(&brokers.stack, settings).await;
    let mut migrate = Process::start(&["migrate"], &deployment.environment);
    assert_eq!(migrate.exited().await, Some(0), "{settings:?}: {}", migrate.output());
    let command = Process::start(&["command"], &deployment.environment);
    command.ready().await;
    let doors = ApiClient::new(vec![command.url()], command.url(), "journey");
    doors.schedule(4, 4).await;
    assert_eq!(Visitor::new().join(&doors).await.status, 201);
    (command, doors)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_join_succeeds_with_every_kafka_authentication_method() {
    let shared = BROKERS.handle();
    let _permit = machine::light_permit().await;
    let brokers = shared.get_or_init(Brokers::start);
    let [others @ .., token]: [EnvironmentSettings; 6] = brokers.login_settings().try_into().unwrap();
    let (mut by_token, doors) = start_and_join(brokers, &token).await;
    // Test the other login methods while waiting for the first OAuth token to expire.
    let expired = Instant::now() + Duration::from_secs(25);
    for settings in &others {
        start_and_join(brokers, settings).await.0.stop().await;
    }
    tokio::time::sleep_until(expired.into()).await;
    assert_eq!(Visitor::new().join(&doors).await.status, 201);
    by_token.output().lines().filter(|line| line.contains("WARN")).for_each(|line| println!("{line}"));
    by_token.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn wrong_kafka_security_settings_are_explained_in_the_readiness_check() {
    let shared = BROKERS.handle();
    let _permit = machine::light_permit().await;
    let brokers = shared.get_or_init(Brokers::start);
    let [tls, mutual, password, scram, _, token] = brokers.login_settings().try_into().unwrap();
    let with = |settings: &EnvironmentSettings, changes: &[(&'static str, &str)]| {
        let changes = changes.iter().map(|(name, value)| (*name, (*value).to_owned()));
        settings.iter().cloned().chain(changes).collect::<EnvironmentSettings>()
    };
    let [plain, ..] = brokers.stack.addresses();
    let plain = plain.as_str();
    let without_certificate = &[("USHER_KAFKA__CERTIFICATE_FILE", ""), ("USHER_KAFKA__KEY_FILE", "")];
    for (settings, said) in [
        (vec![tls[0].clone()], "set `kafka.security = \"tls\"`"),
        (with(&tls, &[("USHER_KAFKA__BROKERS", plain)]), "does not use TLS on this port"),
        (with(&tls, &[("USHER_KAFKA__CA_FILE", "")]), "signed by an untrusted CA"),
        (
            with(&tls, &[("USHER_KAFKA__BROKERS", &tls[0].1.replace("127.0.0.1", "localhost"))]),
            "for another address",
        ),
        (with(&mutual, without_certificate), "requires a trusted client certificate"),
        (with(&password, &[("USHER_KAFKA__PASSWORD", "wrong")]), "refuses the login"),
        (with(&scram, &[("USHER_KAFKA__PASSWORD", "wrong")]), "refuses the login"),
        (password[..3].to_vec(), "set `kafka.mechanism`"),
        (with(&scram, &[("USHER_KAFKA__MECHANISM", "PLAIN")]), "(`kafka.mechanism`), only SCRAM-SHA-"),
        (with(&token, &[("USHER_KAFKA__CLIENT_SECRET", "wrong")]), "invalid_client: no such client"),
    ] {
        let deployment = deployment_with(&brokers.stack, &settings).await;
        let command = Process::start(&["command"], &deployment.environment);
        let begun = Instant::now();
        let reported = async || {
            let why = command.readiness().await.map(|said| said["parts"]["kafka"].to_string());
            why.clone().filter(|why| why.replace('\\', "").contains(said)).ok_or(why)
        };
        let why = Wait::up_to(DIAGNOSIS_TIMEOUT).every_ms(100).until(said, reported).await;
        println!("{:.1?}: {why}", begun.elapsed());
        assert!(!command.output().contains("wrong\""), "a password must not be logged: {}", command.output());
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_instance_with_a_session_timeout_that_kafka_rejects_is_unready_and_says_why() {
    let shared = BROKERS.handle();
    let _permit = machine::light_permit().await;
    let mut deployment = Deployment::on_servers(&shared.get_or_init(Brokers::start).stack.addresses())
        .await
        .with_one_partition();
    let _roles = RoleProcesses::start(&deployment, 1).await;
    deployment.configure(&[("USHER_KAFKA__SESSION_TIMEOUT_MS", "1500".to_owned())]);
    let refused = Process::start(&["command"], &deployment.environment);

    until("readiness to report the rejected session timeout", async || {
        refused.readiness().await.is_some_and(|readiness| {
            assert_eq!(readiness["ready"], false, "an instance that Kafka rejects must be unready");
            assert!(!readiness.to_string().contains("an older usher"), "{readiness}");
            readiness["parts"]["writer"].to_string().contains("`kafka.session_timeout_ms` must be between")
        })
    })
    .await;
}

/// A Redis server that requires TLS, a client certificate and a password.
fn secured_redis(authority: &CertificateAuthority, port: u16) -> Process {
    let password = Sha256::digest(PASSWORD).iter().map(|byte| format!("{byte:02x}")).collect::<String>();
    let mut command = Command::new("redis-server");
    command
        .args(["--bind", "127.0.0.1", "--port", "0", "--save", "", "--tls-port", &port.to_string()])
        .args(["--tls-cert-file", &authority.file_path("redis.pem"), "--tls-key-file"])
        .args([
            &authority.file_path("redis.key"),
            "--tls-ca-cert-file",
            &authority.file_path("authority.pem"),
        ])
        .args(["--tls-auth-clients", "yes", "--user", "default", "off"])
        .args(["--user", "usher", "on", &format!("#{password}"), "~journey-*", "&journey-*", "+@all"]);
    Process::spawn(command, port)
}

/// Enables TLS in Postgres, and creates the role `usher_secured`, which requires TLS, a client certificate
/// and a password.
async fn secure_postgres(url: &str, authority: &CertificateAuthority) {
    let server = sqlx::PgPool::connect(url).await.unwrap();
    let data: String = server.fetch_one("SHOW data_directory").await.unwrap().get(0);
    let data = std::path::Path::new(&data);
    for (from, to) in
        [("postgres.pem", "server.crt"), ("postgres.key", "server.key"), ("authority.pem", "root.crt")]
    {
        let to = data.join(to);
        fs::copy(authority.file_path(from), &to).unwrap();
        fs::set_permissions(&to, std::os::unix::fs::PermissionsExt::from_mode(0o600)).unwrap();
        chown_if_root(&to, "postgres");
    }
    let rules = data.join("pg_hba.conf");
    let others = fs::read_to_string(&rules).unwrap();
    let ours = "hostssl all usher_secured all scram-sha-256 clientcert=verify-ca\nhost all usher_secured all reject\n";
    fs::write(&rules, format!("{ours}{others}")).unwrap();
    let password = PASSWORD.replace('\'', "''");
    for statement in [
        &*format!("CREATE ROLE usher_secured SUPERUSER LOGIN PASSWORD '{password}'"),
        "ALTER SYSTEM SET ssl_ca_file = 'root.crt'",
        "ALTER SYSTEM SET ssl = on",
        "SELECT pg_reload_conf()",
    ] {
        server.execute(AssertSqlSafe(statement.to_owned())).await.unwrap();
    }
    server.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_full_purchase_works_with_tls_to_kafka_redis_and_postgres() {
    let shared = BROKERS.handle();
    let _permit = machine::light_permit().await;
    let brokers = shared.get_or_init(Brokers::start);
    let authority = &brokers.authority;
    for server in ["redis", "postgres"] {
        authority.issue_certificate(server, &["localhost", "127.0.0.1"]);
    }
    let postgres = Stack::postgres();
    secure_postgres(&postgres.addresses()[2], authority).await;
    let port = free_port();
    let _redis = secured_redis(authority, port);
    let mut deployment = deployment_with(&postgres, &brokers.login_settings()[4]).await;
    let (_, database) = deployment.setting("USHER_POSTGRES__URL").split_once('@').unwrap();
    let (certificate, key) = (authority.file_path("usher.pem"), authority.file_path("usher.key"));
    let url = format!("postgres://{database}?sslmode=verify-full&sslcert={certificate}&sslkey={key}");
    deployment.configure(&[
        // The CA that signed the Redis and Postgres certificates.
        ("SSL_CERT_FILE", authority.file_path("authority.pem")),
        ("USHER_POSTGRES__URL", url),
        ("USHER_POSTGRES__USERNAME", "usher_secured".to_owned()),
        ("USHER_POSTGRES__PASSWORD", PASSWORD.to_owned()),
        ("USHER_REDIS__URL", format!("rediss://localhost:{port}/0")),
        ("USHER_REDIS__USERNAME", "usher".to_owned()),
        ("USHER_REDIS__PASSWORD", PASSWORD.to_owned()),
        ("USHER_REDIS__CERTIFICATE_FILE", certificate),
        ("USHER_REDIS__KEY_FILE", key),
    ]);
    let roles = RoleProcesses::start(&deployment, 1).await;
    assert_full_purchase_flow(&roles.api_client("journey")).await;
    for process in [&roles.projector, &roles.query] {
        assert!(!process.output().contains("ERROR"), "{}", process.output());
    }
}
