//! Reads the kinds of values that halls, price tables and schedules share, however a program has exported them.

use std::borrow::Cow;

/// Full-width signs that belong to a number, a date or a time if they stand between digits.
const WIDE_SEPARATORS: &str = "，．：／－＋";
/// The distance between a full-width character and its ASCII form.
const WIDE_OFFSET: u32 = 0xfee0;

/// Returns a cell as somebody would type it on an English keyboard: `１４，０００` as `14,000`, and `7.0` as `7`. Programs
/// add that decimal to every number of a column, also to those of halls and seats.
pub(crate) fn plain(cell: &str) -> Cow<'_, str> {
    let mut text = narrow(cell);
    // Two decimals stay, because `19.00` can be a time.
    let whole = without_zero_decimals(&text).len();
    if whole + ".0".len() == text.len() {
        text.to_mut().truncate(whole);
    }
    text
}

/// Replaces the full-width letters and numbers of East Asian keyboards with ASCII.
pub(crate) fn narrow(text: &str) -> Cow<'_, str> {
    if !text.contains(|c| matches!(c, '！'..='～')) {
        return text.into();
    }

    let chars = Vec::from_iter(text.chars());
    let is_digit = |at: usize| matches!(chars.get(at), Some('0'..='9' | '０'..='９'));
    let narrowed = chars.iter().enumerate().map(|(at, &c)| {
        let is_wide = matches!(c, '０'..='９' | 'Ａ'..='Ｚ' | 'ａ'..='ｚ')
            || (WIDE_SEPARATORS.contains(c) && at > 0 && is_digit(at - 1) && is_digit(at + 1));
        if is_wide { char::from_u32(u32::from(c) - WIDE_OFFSET).unwrap_or(c) } else { c }
    });
    narrowed.collect()
}

/// Returns `7` for `7.0` and `7,00`. Any other text stays, and so does `7.000`, which can be seven thousand.
pub(crate) fn without_zero_decimals(text: &str) -> &str {
    let is_whole = |(whole, decimals): &(&str, &str)| {
        are_digits(whole) && !matches!(decimals.len(), 0 | 3) && decimals.bytes().all(|byte| byte == b'0')
    };
    text.split_once(['.', ',']).filter(is_whole).map_or(text, |(whole, _)| whole)
}

pub(crate) fn parse_whole_number(text: &str) -> Option<u32> {
    Some(without_zero_decimals(text)).filter(|whole| are_digits(whole))?.parse().ok()
}

fn are_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns whether a cell is empty or has only dashes.
pub(crate) fn is_blank(cell: &str) -> bool {
    cell.chars().all(|c| "-‐–—―−－".contains(c))
}

/// Returns whether a cell is blank, or has what a database or a spreadsheet exports for no value.
pub(crate) fn is_missing(cell: &str) -> bool {
    is_blank(cell) || ["NULL", "NaN", "N/A", "#N/A", r"\N"].iter().any(|word| cell.eq_ignore_ascii_case(word))
}

#[cfg(test)]
mod tests;
