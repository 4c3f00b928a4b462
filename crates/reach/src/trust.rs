//! Whose certificates are trusted. One answer for all clients: the authorities
//! that browsers trust, and this machine's own.

use std::io;
use std::path::Path;
use std::sync::OnceLock;

pub use crate::deprecated::trust::*;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use rustls::pki_types::CertificateDer;
use rustls::{ClientConfig, RootCertStore};
use tracing::warn;

/// What a text in PEM begins with.
const PEM_PREFIX: &str = "-----BEGIN ";
/// The characters of one line in PEM.
const PEM_LINE_CHARS: usize = 64;

/// All that are trusted. Those that are compiled in make a machine or a
/// container without any as good as others. `SSL_CERT_FILE` and `SSL_CERT_DIR`
/// stand for the machine's own, as with other programs.
fn authorities() -> &'static [CertificateDer<'static>] {
    static AUTHORITIES: OnceLock<Vec<CertificateDer<'static>>> = OnceLock::new();
    AUTHORITIES.get_or_init(|| {
        let system = rustls_native_certs::load_native_certs();
        for fault in system.errors {
            warn!(%fault, "failed to load some system CA certificates");
        }
        let mut all = system.certs;
        all.extend_from_slice(webpki_root_certs::TLS_SERVER_ROOT_CERTS);
        all.sort_unstable_by(|one, other| one.as_ref().cmp(other.as_ref()));
        all.dedup();
        // Some machines have one that is no good any more; a client may not take the rest then.
        all.retain(|one| RootCertStore::empty().add(one.clone()).is_ok());
        all
    })
}

/// The same as a text, for clients that take nothing else.
pub fn authorities_in_pem() -> &'static str {
    static PEM: OnceLock<String> = OnceLock::new();
    PEM.get_or_init(|| authorities().iter().map(|one| to_pem(one)).collect())
}

fn to_pem(certificate: &[u8]) -> String {
    let text = STANDARD.encode(certificate);
    let lines = text.as_bytes().chunks(PEM_LINE_CHARS).map(|line| String::from_utf8_lossy(line).into_owned());
    let lines = lines.collect::<Vec<_>>().join("\n");
    format!("{PEM_PREFIX}CERTIFICATE-----\n{lines}\n-----END CERTIFICATE-----\n")
}

/// How TLS is spoken with other servers.
pub fn tls_client_config() -> Result<ClientConfig, rustls::Error> {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(authorities().iter().cloned());
    let provider = rustls::crypto::aws_lc_rs::default_provider();
    let config =
        ClientConfig::builder_with_provider(provider.into()).with_safe_default_protocol_versions()?;
    Ok(config.with_root_certificates(roots).with_no_client_auth())
}

/// A certificate or a key: in PEM, or a file that has it.
pub fn read_pem(pem_or_path: &str) -> io::Result<String> {
    if pem_or_path.trim_start().starts_with(PEM_PREFIX) {
        return Ok(pem_or_path.to_owned());
    }
    let text = std::fs::read_to_string(Path::new(pem_or_path))?;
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
    fn a_certificate_is_the_same_after_its_way_through_a_text() {
        let text = authorities_in_pem();
        assert!(text.lines().all(|line| line.len() <= PEM_LINE_CHARS));
        let read: Vec<_> = CertificateDer::pem_slice_iter(text.as_bytes()).collect::<Result<_, _>>().unwrap();
        assert_eq!(read, authorities());
        assert!(read.len() > 100, "the public authorities are there on every machine");
    }

    #[test]
    fn a_certificate_may_stand_in_the_setting_or_in_a_file() {
        let certificate = to_pem(&authorities()[0]);
        assert_eq!(read_pem(&certificate).unwrap(), certificate);
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), &certificate).unwrap();
        assert_eq!(read_pem(file.path().to_str().unwrap()).unwrap(), certificate);
        std::fs::write(file.path(), authorities()[0].as_ref()).unwrap();
        assert!(read_pem(file.path().to_str().unwrap()).is_err(), "the binary form");
    }
}
