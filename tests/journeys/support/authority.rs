//! A certificate authority and an OAuth identity provider for tests.

use std::fs;
use std::path::Path;
use std::sync::Arc;
use std::time::{SystemTime, UNIX_EPOCH};

use axum::Router;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use jsonwebtoken::{Algorithm, EncodingKey, Header};
use rcgen::{
    BasicConstraints, CertificateParams, DnType, IsCa, Issuer, KeyPair, KeyUsagePurpose,
    PKCS_ECDSA_P256_SHA256,
};
use serde_json::json;

/// Issues test certificates and stores them in a temporary directory.
pub(crate) struct CertificateAuthority {
    dir: tempfile::TempDir,
    issuer: Issuer<'static, KeyPair>,
}

impl CertificateAuthority {
    pub(crate) fn new() -> Self {
        let mut ca_params = CertificateParams::new(Vec::new()).unwrap();
        ca_params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        ca_params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
        ca_params.distinguished_name.push(DnType::CommonName, "A test's authority");
        let key = KeyPair::generate().unwrap();
        let certificate = ca_params.self_signed(&key).unwrap();
        let dir = tempfile::tempdir().unwrap();
        fs::write(dir.path().join("authority.pem"), certificate.pem()).unwrap();
        Self { dir, issuer: Issuer::new(ca_params, key) }
    }

    /// Returns the path of a file in the authority's directory: `authority.pem` or, for an issued
    /// certificate, `NAME.pem`, `NAME.key` or `NAME.both.pem` (key and certificate).
    pub(crate) fn file_path(&self, name: &str) -> String {
        self.dir.path().join(name).display().to_string()
    }

    /// Issues a certificate with the common name `name` that is valid for `hosts`.
    pub(crate) fn issue_certificate(&self, name: &str, hosts: &[&str]) {
        let hosts: Vec<String> = hosts.iter().map(|&host| host.to_owned()).collect();
        let mut params = CertificateParams::new(hosts).unwrap();
        params.distinguished_name.push(DnType::CommonName, name);
        let key = KeyPair::generate().unwrap();
        let certificate = params.signed_by(&key, &self.issuer).unwrap().pem();
        let write =
            |suffix: &str, text: &str| fs::write(self.file_path(&format!("{name}{suffix}")), text).unwrap();
        write(".pem", &certificate);
        write(".key", &key.serialize_pem());
        write(".both.pem", &format!("{}{certificate}", key.serialize_pem()));
    }
}

/// A mock OAuth server that issues tokens to one client, authenticated by its secret.
pub(crate) struct IdentityProvider {
    pub(crate) address: String,
}

/// The client id and secret that [`IdentityProvider`] accepts. Both contain characters that need URL
/// encoding.
pub(crate) const CLIENT_CREDENTIALS: (&str, &str) = ("usher:client", "a secret/with%signs");

impl IdentityProvider {
    /// Starts the provider on its own thread, because it outlives the runtime of the test that starts it.
    pub(crate) fn start() -> Self {
        let key = KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256).unwrap();
        let point = key.public_key_raw();
        let encode = |part: &[u8]| URL_SAFE_NO_PAD.encode(part);
        let keys = json!({"keys": [{
            "kty": "EC", "crv": "P-256", "kid": "a", "use": "sig", "alg": "ES256",
            "x": encode(&point[1..33]), "y": encode(&point[33..]),
        }]});
        let signing = Arc::new(EncodingKey::from_ec_der(key.serialized_der()));
        let routes = Router::new()
            .route("/keys", get(move || std::future::ready(axum::Json(keys))))
            .route("/token", post(move |headers| std::future::ready(issue_token(&headers, &signing))));
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        listener.set_nonblocking(true).unwrap();
        let address = format!("http://{}", listener.local_addr().unwrap());
        std::thread::spawn(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
            runtime.block_on(async move {
                axum::serve(tokio::net::TcpListener::from_std(listener).unwrap(), routes).await.unwrap();
            });
        });
        Self { address }
    }
}

fn issue_token(headers: &HeaderMap, signing: &EncodingKey) -> Response {
    let (id, secret) = CLIENT_CREDENTIALS;
    let encoded = |text: &str| form_urlencoded::byte_serialize(text.as_bytes()).collect::<String>();
    let expected = format!("Basic {}", STANDARD.encode(format!("{}:{}", encoded(id), encoded(secret))));
    if headers.get(header::AUTHORIZATION).is_none_or(|received| received.as_bytes() != expected.as_bytes()) {
        let refusal = json!({"error": "invalid_client", "error_description": "no such client"});
        return (StatusCode::UNAUTHORIZED, axum::Json(refusal)).into_response();
    }
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs();
    let claims = json!({"iss": "test", "aud": "kafka", "sub": "usher", "iat": now, "exp": now + 20});
    let header = Header { kid: Some("a".to_owned()), ..Header::new(Algorithm::ES256) };
    let token = jsonwebtoken::encode(&header, &claims, signing).unwrap();
    axum::Json(json!({"access_token": token, "token_type": "Bearer", "expires_in": 20})).into_response()
}

/// Makes `user` the owner of `file` when the tests run as root, because the server then runs as that user.
pub(crate) fn chown_if_root(file: &Path, user: &str) {
    if rustix::process::geteuid().is_root() {
        let status = std::process::Command::new("chown").arg(format!("{user}:")).arg(file).status();
        assert!(status.unwrap().success());
    }
}
