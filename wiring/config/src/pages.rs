//! The settings of the visitor pages: branding, and the URLs to which they send visitors.

use axum::http::Uri;
use garde::Validate;
use serde::Deserialize;
use usher_text::bounded_file::read_bounded;

/// The placeholders that the payment URL template may contain.
const PAYMENT_PLACEHOLDERS: [&str; 7] =
    ["opening", "showing", "hold", "payment", "total", "currency", "language"];
const VISIT_PLACEHOLDERS: [&str; 2] = ["opening", "language"];
const WAITLIST_PLACEHOLDERS: [&str; 3] = ["opening", "ticket", "language"];

#[derive(Debug, Default, Clone, Deserialize, Validate)]
#[serde(deny_unknown_fields)]
pub struct Pages {
    #[garde(custom(|url: &str, (): &()| validate_url_template(url, &PAYMENT_PLACEHOLDERS)))]
    pub payment_url: String,
    #[garde(custom(|url: &str, (): &()| validate_url_template(url, &VISIT_PLACEHOLDERS)))]
    pub continue_url: String,
    #[garde(custom(|url: &str, (): &()| validate_url_template(url, &VISIT_PLACEHOLDERS)))]
    pub sign_in_url: String,
    #[garde(custom(|url: &str, (): &()| validate_waitlist_url(url)))]
    pub waitlist_url: String,
    /// The organiser's name, as shown to visitors.
    #[garde(length(chars, max = 100))]
    pub organiser: String,
    #[garde(custom(validate_hex_colour))]
    pub colour: String,
    /// The path of the logo image.
    #[garde(custom(validate_logo))]
    pub logo: String,
    /// The directory of the npm package `qr`, with which the door page scans QR codes.
    #[garde(custom(|folder: &str, (): &()| read_qr_scripts(folder).map(drop).map_err(|error| garde::Error::new(error.to_string()))))]
    pub qr_reader: String,
    /// The `opening=origin` pairs of the gated sites. This is derived from `gate.sites`, and cannot be set.
    #[garde(skip)]
    #[serde(skip)]
    pub gate_sites: String,
}

/// The supported logo formats: each file extension with its media type.
const IMAGE_MEDIA_TYPES: [(&str, &str); 5] = [
    ("svg", "image/svg+xml"),
    ("png", "image/png"),
    ("webp", "image/webp"),
    ("jpg", "image/jpeg"),
    ("jpeg", "image/jpeg"),
];
/// The maximum size of the logo, which is small because every visitor loads it.
const MAX_LOGO_BYTES: usize = 200 * 1024;

#[derive(Debug, thiserror::Error)]
#[error("expected the folder of the npm package `qr`; {0}: {1}")]
struct QrScriptError(String, std::io::Error);

/// Reads the QR reader's scripts from `folder`, each with its file name. Returns no scripts if `folder` is an
/// empty string.
fn read_qr_scripts(folder: &str) -> Result<Vec<(&'static str, String)>, QrScriptError> {
    let read = |name| match std::fs::read_to_string(format!("{folder}/{name}")) {
        Ok(text) => Ok((name, text)),
        Err(error) => Err(QrScriptError(format!("{folder}/{name}"), error)),
    };
    ["decode.js", "index.js"].into_iter().filter(|_| !folder.is_empty()).map(read).collect()
}

impl Pages {
    /// Whether the pages can send a visitor to a shop to pay.
    pub fn has_shop(&self) -> bool {
        !self.payment_url.is_empty() || !self.continue_url.is_empty()
    }

    /// Returns the scripts with which the door page reads QR codes. Validation has already checked that they
    /// are readable.
    pub fn qr_scripts(&self) -> Vec<(&'static str, String)> {
        read_qr_scripts(&self.qr_reader).unwrap_or_default()
    }

    /// Reads the logo, if one is configured, and returns its media type and bytes.
    pub fn logo(&self) -> Result<Option<(&'static str, Vec<u8>)>, String> {
        if self.logo.is_empty() {
            return Ok(None);
        }
        let extension = self.logo.rsplit('.').next().unwrap_or_default().to_lowercase();
        let kind = IMAGE_MEDIA_TYPES.iter().find(|(known, _)| *known == extension).map(|(_, kind)| *kind);
        let kind = kind.ok_or("expected a file that ends in .svg, .png, .webp or .jpg")?;
        let picture = read_bounded(self.logo.as_ref(), MAX_LOGO_BYTES)
            .map_err(|error| format!("{}: {error}", self.logo))?;
        Ok(Some((kind, picture)))
    }
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "garde requires this signature")]
fn validate_logo(path: &str, (): &()) -> garde::Result {
    let pages = Pages { logo: path.to_owned(), ..Pages::default() };
    pages.logo().map(|_| ()).map_err(garde::Error::new)
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "garde requires this signature")]
fn validate_hex_colour(colour: &str, (): &()) -> garde::Result {
    let digits = colour.strip_prefix('#').unwrap_or_default();
    let known = digits.len() == 6 && digits.bytes().all(|digit| digit.is_ascii_hexdigit());
    if colour.is_empty() || known { Ok(()) } else { Err(garde::Error::new("expected a colour like #00806b")) }
}

fn validate_waitlist_url(url: &str) -> garde::Result {
    validate_url_template(url, &WAITLIST_PLACEHOLDERS)?;
    if url.is_empty() || url.contains("{ticket}") {
        return Ok(());
    }
    Err(garde::Error::new("expected the placeholder {ticket}, by which the shop recognises the visitor"))
}

/// Validates a URL template. The pages put the pass in the fragment, so the URL must not have one, and it
/// must use HTTPS to protect the pass.
fn validate_url_template(url: &str, names: &[&str]) -> garde::Result {
    if url.is_empty() {
        return Ok(());
    }
    let mut filled = url.to_owned();
    for name in names {
        filled = filled.replace(&format!("{{{name}}}"), "x");
    }
    if filled.contains(['{', '}']) {
        let known = names.iter().map(|name| format!("{{{name}}}")).collect::<Vec<_>>().join(", ");
        return Err(garde::Error::new(format!("the only supported placeholders are {known}")));
    }
    let uri: Option<Uri> = filled.parse().ok().filter(|_| !filled.contains('#'));
    let is_site = uri.is_some_and(|uri| {
        let is_loopback = matches!(uri.host(), Some("localhost" | "127.0.0.1" | "[::1]"));
        uri.scheme_str() == Some("https") || uri.scheme_str() == Some("http") && is_loopback
    });
    let expected = "expected an address with https (http only for this machine), and without a `#`";
    if is_site { Ok(()) } else { Err(garde::Error::new(expected)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_logo_must_be_a_small_readable_image() {
        let dir = tempfile::tempdir().unwrap();
        let check = |name: &str, bytes: usize| {
            let path = dir.path().join(name);
            std::fs::write(&path, vec![0; bytes]).unwrap();
            Pages { logo: path.display().to_string(), ..Pages::default() }.logo()
        };
        assert_eq!(check("logo.PNG", 3), Ok(Some(("image/png", vec![0; 3]))));
        assert!(check("logo.pdf", 3).unwrap_err().contains(".svg"));
        assert!(check("logo.svg", MAX_LOGO_BYTES + 1).unwrap_err().contains("too large"));
        let missing = Pages { logo: "nowhere.png".to_owned(), ..Pages::default() };
        assert!(missing.logo().unwrap_err().contains("nowhere.png"));
        assert_eq!(Pages::default().logo(), Ok(None));
    }

    #[test]
    fn a_waitlist_url_must_contain_the_ticket_placeholder_and_no_unknown_ones() {
        let error = |url| validate_waitlist_url(url).unwrap_err().to_string();
        assert!(validate_waitlist_url("https://shop.example/{opening}?ticket={ticket}").is_ok());
        assert!(error("https://shop.example/{opening}").contains("placeholder {ticket}"));
        assert!(error("https://shop.example/{ticket}/{secret}").contains("only supported"));
    }

    #[test]
    fn a_payment_url_must_be_https_with_known_placeholders_and_no_fragment() {
        let check =
            |url: &str| validate_url_template(url, &PAYMENT_PLACEHOLDERS).map_err(|error| error.to_string());
        assert_eq!(check(""), Ok(()));
        assert_eq!(check("https://shop.example/pay?hold={hold}&sum={total}{currency}"), Ok(()));
        assert_eq!(check("http://localhost:3000/{opening}/{hold}"), Ok(()));
        for (wrong, why) in [
            ("https://shop.example/{seat}", "{hold}"),
            ("http://shop.example/{hold}", "https"),
            ("https://shop.example/#{hold}", "without a `#`"),
            ("/pay", "https"),
            ("javascript:alert(1)", "https"),
        ] {
            assert!(check(wrong).unwrap_err().contains(why), "{wrong}");
        }
    }
}
