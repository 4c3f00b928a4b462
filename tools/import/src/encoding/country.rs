//! Finds the country that a table probably comes from. chardetng favours the encodings of that country's domain.

use serde::Deserialize;

/// A line for each country: its code, and then its time zones.
const ZONE_COUNTRIES: &str = include_str!("zone_countries.txt");

/// A country's two-letter code in lower case. chardetng panics on anything else.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Country([u8; 2]);

/// The language of the user who uploads a table. It helps to guess the table's encoding if no time zone does.
#[derive(Debug, Clone, Copy, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum UploadLanguage {
    En,
    Ko,
}

impl Country {
    fn from_code(code: &str) -> Option<Self> {
        let code: [u8; 2] = code.to_ascii_lowercase().as_bytes().try_into().ok()?;
        code.iter().all(u8::is_ascii_lowercase).then_some(Self(code))
    }

    /// Returns `None` for an unknown zone, and for one without a country, such as UTC.
    pub(super) fn of_zone(zone: &str) -> Option<Self> {
        let mut countries = ZONE_COUNTRIES.lines().filter_map(|line| line.split_once(' '));
        let (code, _) =
            countries.find(|(_, zones)| zones.split(' ').any(|it| it.eq_ignore_ascii_case(zone)))?;
        Self::from_code(code)
    }

    pub(super) fn of_language(language: UploadLanguage) -> Self {
        match language {
            UploadLanguage::En => Self(*b"us"),
            UploadLanguage::Ko => Self(*b"kr"),
        }
    }

    /// Reads the variables in the order of precedence that POSIX gives them.
    pub(super) fn of_terminal() -> Option<Self> {
        let mut locales = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().flat_map(std::env::var);
        Self::of_locale(&locales.find(|locale| !locale.is_empty())?)
    }

    /// `locale` is a name such as `ko_KR.UTF-8`.
    fn of_locale(locale: &str) -> Option<Self> {
        let (_, code) = locale.split(['.', '@']).next()?.split_once('_')?;
        Self::from_code(code)
    }

    pub(super) fn as_tld(&self) -> &[u8] {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_zone_has_a_country_also_under_its_former_name() {
        for (zone, code) in [("Asia/Seoul", b"kr"), ("asia/tokyo", b"jp"), ("Europe/Kiev", b"ua")] {
            assert_eq!(Country::of_zone(zone), Some(Country(*code)), "{zone}");
        }
        for zone in ["UTC", "Etc/GMT-9", "Seoul", "time", ""] {
            assert_eq!(Country::of_zone(zone), None, "{zone}");
        }
    }

    #[test]
    fn a_locale_gives_a_country_only_if_it_names_one() {
        for (locale, code) in [("ko_KR.UTF-8", b"kr"), ("de_AT@euro", b"at"), ("ja_JP", b"jp")] {
            assert_eq!(Country::of_locale(locale), Some(Country(*code)), "{locale}");
        }
        for locale in ["C", "C.UTF-8", "POSIX", "es_419", "xx_é", "C.ANSI_X3"] {
            assert_eq!(Country::of_locale(locale), None, "{locale}");
        }
    }
}
