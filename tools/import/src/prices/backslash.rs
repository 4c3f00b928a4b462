//! Decides which currency a backslash stands for. Korean Windows displays it as the won sign and Japanese Windows as
//! the yen sign, and each saves its sign as a backslash.

use encoding_rs::{EUC_KR, SHIFT_JIS};

use super::amount::currency_codes;
use crate::cause::Cause;
use crate::encoding::Decoding;
use crate::files::ImportError;
use crate::sheet::{Sheet, is_hangul};

const SIGN: &str = "\\";
const YEN: &str = "JPY";
const WON: &str = "KRW";

/// What a table's encoding and script say about its backslashes.
#[derive(Debug, Clone, Copy)]
pub(super) enum Backslash {
    /// The table is Korean, so only a stated currency can make it yen, and not that of the plan.
    Won,
    Yen,
    WonUnlessYenIsStated,
    /// The table has Japanese or Chinese characters, but is not in the Japanese code page.
    Unknown,
}

impl Backslash {
    pub(super) fn in_sheet(sheet: &Sheet, decoding: Decoding) -> Self {
        let is_kana_or_kanji = |c| matches!(c, 'ぁ'..='ヿ' | '一'..='鿿' | 'ｦ'..='ﾟ');
        // A table that is all ASCII needs no decoding, but the user can still say which Windows saved it.
        let chosen = || decoding.chosen().filter(|_| !sheet.contains(|c| !c.is_ascii()));

        match sheet.encoding.as_ref().map(|legacy| legacy.encoding).or_else(chosen) {
            Some(encoding) if encoding == EUC_KR => Self::Won,
            Some(encoding) if encoding == SHIFT_JIS => Self::Yen,
            _ if sheet.contains(is_kana_or_kanji) && !sheet.contains(is_hangul) => Self::Unknown,
            _ => Self::WonUnlessYenIsStated,
        }
    }

    /// Replaces the backslashes among a price's currency `signs` if they mean yen. Other backslashes mean won.
    pub(super) fn resolve(self, signs: &mut [&str], plan_currency: Option<&str>) -> Result<(), ImportError> {
        if !signs.contains(&SIGN) {
            return Ok(());
        }

        let stated = signs.iter().copied().find(|sign| !sign.is_empty() && *sign != SIGN);
        let codes = stated.or(plan_currency).map(currency_codes).unwrap_or_default();
        let is_known = |currency: &str| codes.iter().any(|code| code == currency);
        let is_yen = match self {
            Self::Won => stated.is_some() && is_known(YEN),
            Self::Yen => true,
            Self::Unknown if stated.is_none() && !is_known(YEN) && !is_known(WON) => {
                return Err(ImportError::new(Cause::NoCurrency, &[]));
            }
            Self::Unknown | Self::WonUnlessYenIsStated => is_known(YEN),
        };

        if is_yen {
            signs.iter_mut().filter(|sign| **sign == SIGN).for_each(|sign| *sign = YEN);
        }
        Ok(())
    }
}
