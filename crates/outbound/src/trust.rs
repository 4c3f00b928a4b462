//! The certificate authorities that all of usher's clients trust: those that browsers trust, plus the
//! system's own.

use std::io;
use std::path::Path;
use std::sync::OnceLock;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use rustls::crypto::CryptoProvider;
use rustls::crypto::aws_lc_rs::default_provider;
use rustls::crypto::aws_lc_rs::kx_group::{SECP256R1, SECP384R1, X25519, X25519MLKEM768};
use rustls::pki_types::CertificateDer;
use rustls::{ClientConfig, RootCertStore};
use tracing::warn;
use usher_text::bounded_file::read_bounded_utf8;

/// The text with which PEM data begins.
const PEM_PREFIX: &str = "-----BEGIN ";
/// The number of characters per line of PEM.
const PEM_LINE_CHARS: usize = 64;

/// Returns all trusted authorities. The compiled-in ones make TLS work on a machine or container that has
/// none. `SSL_CERT_FILE` and `SSL_CERT_DIR` replace the system's own, as in other programs.
fn trusted_authorities() -> &'static [CertificateDer<'static>] {
    static TRUSTED_AUTHORITIES: OnceLock<Vec<CertificateDer<'static>>> = OnceLock::new();
    TRUSTED_AUTHORITIES.get_or_init(|| {
        let system = rustls_native_certs::load_native_certs();
        for fault in system.errors {
            warn!(%fault, "failed to load some system CA certificates");
        }
        let mut all = system.certs;
        all.extend_from_slice(webpki_root_certs::TLS_SERVER_ROOT_CERTS);
        all.sort_unstable_by(|one, other| one.as_ref().cmp(other.as_ref()));
        all.dedup();
        // Drop invalid system certificates, because one could make a client reject the whole list.
        all.retain(|one| RootCertStore::empty().add(one.clone()).is_ok());
        all
    })
}

/// Returns the trusted authorities as PEM, for clients that accept no other form.
pub fn authorities_in_pem() -> &'static str {
    static AUTHORITIES_PEM: OnceLock<String> = OnceLock::new();
    AUTHORITIES_PEM.get_or_init(|| trusted_authorities().iter().map(|one| to_pem(one)).collect())
}

fn to_pem(certificate: &[u8]) -> String {
    let text = STANDARD.encode(certificate);
    let lines = text.as_bytes().chunks(PEM_LINE_CHARS).map(|line| String::from_utf8_lossy(line).into_owned());
    let lines = lines.collect::<Vec<_>>().join("\n");
    format!("{PEM_PREFIX}CERTIFICATE-----\n{lines}\n-----END CERTIFICATE-----\n")
}

/// Builds the TLS configuration for connections to other servers.
pub fn tls_client_config() -> Result<ClientConfig, rustls::Error> {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(trusted_authorities().iter().cloned());
    // This is the browsers' order. rustls prefers P-384 to X25519, which costs a server without ML-KEM several times
    // as much per handshake. A rehearsal would then overload a proxy that carries the real crowd.
    let kx_groups = vec![X25519MLKEM768, X25519, SECP256R1, SECP384R1];
    let provider = CryptoProvider { kx_groups, ..default_provider() };
    let config =
        ClientConfig::builder_with_provider(provider.into()).with_safe_default_protocol_versions()?;
    Ok(config.with_root_certificates(roots).with_no_client_auth())
}

/// Returns a certificate or key in PEM, given either the PEM text itself or the path of a file.
pub fn read_pem(pem_or_path: &str) -> io::Result<String> {
    if pem_or_path.trim_start().starts_with(PEM_PREFIX) {
        return Ok(pem_or_path.to_owned());
    }
    let text = read_bounded_utf8(Path::new(pem_or_path))?;
    if text.contains(PEM_PREFIX) {
        return Ok(text);
    }
    Err(io::Error::new(io::ErrorKind::InvalidData, "not in PEM format, which begins with -----BEGIN"))
}

#[cfg(test)]
mod tests {
    use rustls::pki_types::pem::PemObject;

    use super::*;

    #[test]
    fn the_trusted_certificates_round_trip_through_pem() {
        let text = authorities_in_pem();
        assert!(text.lines().all(|line| line.len() <= PEM_LINE_CHARS));
        let read: Vec<_> = CertificateDer::pem_slice_iter(text.as_bytes()).collect::<Result<_, _>>().unwrap();
        assert_eq!(read, trusted_authorities());
        assert!(read.len() > 100, "the public root certificates must be trusted on every machine");
    }

    #[test]
    fn a_server_without_ml_kem_gets_an_x25519_key_as_from_a_browser() {
        let (config, name) = (tls_client_config().unwrap(), "tickets.example".try_into().unwrap());
        let mut hello = Vec::new();
        rustls::ClientConnection::new(config.into(), name).unwrap().write_tls(&mut hello).unwrap();

        // A key share begins with its group and its length (RFC 8446, section 4.2.8).
        let x25519_share = [0x00, 0x1d, 0x00, 0x20];
        assert!(hello.windows(4).any(|bytes| bytes == x25519_share));
    }

    #[test]
    fn a_certificate_is_read_from_inline_pem_or_a_pem_file() {
        let certificate = to_pem(&trusted_authorities()[0]);
        assert_eq!(read_pem(&certificate).unwrap(), certificate);
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), &certificate).unwrap();
        assert_eq!(read_pem(file.path().to_str().unwrap()).unwrap(), certificate);
        std::fs::write(file.path(), trusted_authorities()[0].as_ref()).unwrap();
        assert!(read_pem(file.path().to_str().unwrap()).is_err(), "a DER file must be rejected");
    }
}
