//! Formats a cell's value according to its number format, ignoring the locale: there are no thousands separators, the
//! decimal separator is a point, and dates and times are in ISO 8601.

use calamine::{ExcelDateTime, ExcelDateTimeType, NumberFormat};

/// Excel's limit on the length of a format code.
const MAX_CODE_CHARS: usize = 255;
const SECONDS_PER_DAY: f64 = 86_400.0;
/// The date serial number of 10000-01-01, the first day that spreadsheets cannot display.
const MAX_SERIAL_DAY: f64 = 2_958_466.0;
/// Weekday names, indexed by the date serial number modulo 7 in the 1900 date system.
const WEEKDAYS: [&str; 7] = ["Sat", "Sun", "Mon", "Tue", "Wed", "Thu", "Fri"];

#[derive(Debug, Clone, PartialEq)]
enum Token {
    Literal(char),
    /// A digit placeholder. `0` is padded with zeros, `#` and `?` are not.
    Digit {
        is_padded: bool,
    },
    Point,
    Comma,
    Percent,
    /// A placeholder for the cell's unformatted value: `General` or `@`.
    Value,
    /// A run of one letter, such as `yyyy`, as its lower-case letter and its length.
    Letters(char, usize),
    /// A placeholder for elapsed time: `[h]`, `[m]` or `[s]`.
    Elapsed,
}

/// The part of a format code between two semicolons.
#[derive(Debug, Default)]
struct Section {
    tokens: Vec<Token>,
    /// A condition such as `[>=10000]`, as its operator and its limit.
    condition: Option<(String, f64)>,
    is_for_text: bool,
}

/// A parsed number format. The default is `General`.
#[derive(Debug, Default)]
pub(super) struct DisplayFormat {
    sections: Vec<Section>,
}

impl DisplayFormat {
    pub(super) fn new(format: &NumberFormat) -> Self {
        // These built-in formats depend on the locale. calamine has no format code for the East Asian dates and
        // times, and assumes dollars in the accounting formats.
        match (format.format_id, format.format_code.as_str()) {
            (Some(27..=31 | 34..=36 | 50..=58), "General") => Self::parse("yyyy-mm-dd"),
            (Some(32 | 33), "General") => Self::parse("h:mm:ss"),
            (Some(42 | 44), code) => Self::parse(&code.replace("_($*", "_(*")),
            (_, code) => Self::parse(code),
        }
    }

    fn parse(code: &str) -> Self {
        if code.is_empty() || code.chars().nth(MAX_CODE_CHARS).is_some() {
            return Self::default();
        }
        let mut sections = Vec::new();
        let mut section = Section::default();
        let mut rest = code;
        while !rest.is_empty() {
            if let Some(after) = rest.strip_prefix(';') {
                sections.push(std::mem::take(&mut section));
                rest = after;
            } else {
                rest = section.add_token(rest);
            }
        }
        sections.push(section);
        Self { sections }
    }

    pub(super) fn text(&self, text: &str) -> String {
        let section = self.sections.get(3).or(self.sections.last().filter(|last| last.is_for_text));
        section.map_or_else(|| text.to_owned(), |section| section.around(text))
    }

    pub(super) fn number(&self, number: f64, is_1904: bool) -> String {
        let Some(section) = self.section_for(number) else { return plain_number(number) };
        if let Some(parts) = section.date_parts() {
            return parts.display(number, is_1904).unwrap_or_else(|| "#####".to_owned());
        }
        // Keep the sign even if the format shows it only as red or in brackets.
        let has_sign = section.tokens.contains(&Token::Literal('-'));
        format!("{}{}", if number < 0.0 && !has_sign { "-" } else { "" }, section.number(number.abs()))
    }

    /// Displays a date that the workbook stores as text, such as `2027-03-02T19:30:00`.
    pub(super) fn iso_date(&self, text: &str) -> String {
        let Some((date, time)) = text.split_once('T') else { return text.to_owned() };
        let time = time.get(..8).map_or(time, |time| time.strip_suffix(":00").unwrap_or(time));
        match self.sections.first().and_then(Section::date_parts) {
            Some(DateParts { has_time: false, .. }) => date.to_owned(),
            Some(DateParts { has_date: false, .. }) => time.to_owned(),
            _ => format!("{date} {time}"),
        }
    }

    fn section_for(&self, number: f64) -> Option<&Section> {
        let mut sections = self.sections.iter().take(3).filter(|section| !section.is_for_text);
        if self.sections.iter().any(|section| section.condition.is_some()) {
            return sections.find(|section| section.applies_to(number));
        }
        let nth = if number == 0.0 { 2 } else { usize::from(number < 0.0) };
        sections.clone().nth(nth).or(sections.next())
    }
}

impl Section {
    /// Adds the token at the start of `code`, and returns the rest.
    fn add_token<'a>(&mut self, code: &'a str) -> &'a str {
        let after =
            |word: &str| code.get(..word.len())?.eq_ignore_ascii_case(word).then(|| &code[word.len()..]);
        if let Some(rest) = after("general") {
            self.tokens.push(Token::Value);
            return rest;
        }
        if let Some(rest) = after("am/pm").or_else(|| after("a/p")) {
            return rest;
        }

        let mut chars = code.chars();
        let Some(first) = chars.next() else { return "" };
        let token = match first {
            '"' | '[' => {
                let end = if first == '"' { '"' } else { ']' };
                let (inner, rest) = chars.as_str().split_once(end).unwrap_or((chars.as_str(), ""));
                if first == '"' {
                    self.tokens.extend(inner.chars().map(Token::Literal));
                } else {
                    self.add_bracketed(inner);
                }
                return rest;
            }
            '\\' | '!' => Token::Literal(chars.next().unwrap_or(first)),
            // `_` (padding) and `*` (fill) only affect alignment, so skip them and the character that follows.
            '_' | '*' => {
                chars.next();
                return chars.as_str();
            }
            '0' | '#' | '?' => Token::Digit { is_padded: first == '0' },
            '.' => Token::Point,
            ',' => Token::Comma,
            '%' => Token::Percent,
            '@' => {
                self.is_for_text = true;
                Token::Value
            }
            _ if "ymdhsae".contains(first.to_ascii_lowercase()) => {
                let rest = code.trim_start_matches(|c: char| c.eq_ignore_ascii_case(&first));
                self.tokens.push(Token::Letters(first.to_ascii_lowercase(), code.len() - rest.len()));
                return rest;
            }
            _ => Token::Literal(first),
        };

        self.tokens.push(token);
        chars.as_str()
    }

    /// Parses a bracketed part of a number format: a currency (`[$€-407]`), elapsed time (`[h]`) or a condition
    /// (`[>100]`). Ignores colours and locales.
    fn add_bracketed(&mut self, inner: &str) {
        let limit = inner.trim_start_matches(['<', '>', '=']);
        if let Some(currency) = inner.strip_prefix('$') {
            self.tokens.extend(currency.chars().take_while(|c| *c != '-').map(Token::Literal));
        } else if limit != inner {
            let operator = inner[..inner.len() - limit.len()].to_owned();
            self.condition = limit.trim().parse().ok().map(|limit| (operator, limit));
        } else if inner.chars().all(|c| "hms".contains(c.to_ascii_lowercase())) {
            self.tokens.push(Token::Elapsed);
        }
    }

    fn applies_to(&self, number: f64) -> bool {
        self.condition.as_ref().is_none_or(|(operator, limit)| {
            operator.contains(match number.total_cmp(limit) {
                std::cmp::Ordering::Less => '<',
                std::cmp::Ordering::Equal => '=',
                std::cmp::Ordering::Greater => '>',
            })
        })
    }

    /// Returns the section's literal text, with `value` in place of the first `General` or `@`.
    fn around(&self, value: &str) -> String {
        let mut text = String::new();
        let mut value = Some(value);
        for token in &self.tokens {
            match token {
                Token::Literal(c) => text.push(*c),
                Token::Letters(c, count) => text.extend(std::iter::repeat_n(c.to_ascii_uppercase(), *count)),
                Token::Point => text.push('.'),
                Token::Percent => text.push('%'),
                Token::Value => text.push_str(value.take().unwrap_or("")),
                Token::Digit { .. } | Token::Comma | Token::Elapsed => {}
            }
        }
        text
    }

    fn number(&self, number: f64) -> String {
        let is_digit = |token: &Token| matches!(token, Token::Digit { .. });
        let Some(last) = self.tokens.iter().rposition(is_digit) else {
            return self.around(&plain_number(number));
        };
        let is_fraction_or_exponent =
            |token: &Token| matches!(token, Token::Literal('/') | Token::Letters('e', _));
        if self.tokens[..last].iter().skip_while(|token| !is_digit(token)).any(is_fraction_or_exponent) {
            return plain_number(number);
        }

        let point = self.tokens[..last].iter().position(|token| *token == Token::Point).unwrap_or(last + 1);
        let decimals = self.tokens[point..].iter().filter(|token| is_digit(token)).count();
        // Each comma after the last digit placeholder divides the value by 1,000.
        let thousands = self.tokens[last + 1..].iter().take_while(|token| **token == Token::Comma);
        let scaled = thousands.fold(number, |number, _| number / 1_000.0);
        let scaled = if self.tokens.contains(&Token::Percent) { scaled * 100.0 } else { scaled };
        // Spreadsheets round halves up. Increase the value slightly, so that this also holds for numbers such as
        // 1.005, whose floating-point value is just below the half.
        let rounded = format!("{:.decimals$}", scaled * (1.0 + 4.0 * f64::EPSILON));
        let (whole, fraction) = rounded.split_once('.').unwrap_or((&rounded, ""));

        let (before, after) = self.tokens.split_at(point);
        let mut text = fill_whole_digits(before, whole.trim_start_matches('0'), !fraction.is_empty());
        if !fraction.is_empty() {
            text.push_str(&unambiguous_fraction(fraction));
        }
        let suffix = after.iter().skip(usize::from(!fraction.is_empty())).cloned().collect();
        text + &Self { tokens: suffix, ..Self::default() }.around("")
    }

    /// Returns the parts of a date that the section displays, or `None` if it is not a date or time format.
    fn date_parts(&self) -> Option<DateParts> {
        let has = |letter, lengths: std::ops::Range<usize>| {
            let is_match =
                |token: &Token| matches!(token, Token::Letters(c, n) if *c == letter && lengths.contains(n));
            self.tokens.iter().any(is_match)
        };
        let any = |letter| has(letter, 1..usize::MAX);
        let is_elapsed = self.tokens.contains(&Token::Elapsed);
        let has_time = is_elapsed || any('h') || any('s');
        let has_date = any('y') || has('d', 1..3) || has('m', 3..6) || (any('m') && !has_time);
        let has_weekday = has('d', 3..5) || has('a', 3..5);
        let has_digits = self.tokens.iter().any(|token| matches!(token, Token::Digit { .. }));
        // With digit placeholders, as in `0 USD` and `0 DM`, the letters are a currency and not date codes.
        let is_date = (has_date || has_time || has_weekday) && (!has_digits || (any('m') && any('s')));
        is_date.then(|| DateParts { has_date, has_time, has_seconds: any('s'), is_elapsed })
    }
}

/// Fills the digit placeholders in `tokens` with `digits`, from the right. Excess digits go before the leftmost
/// placeholder.
fn fill_whole_digits(tokens: &[Token], digits: &str, has_fraction: bool) -> String {
    let first = tokens.iter().position(|token| matches!(token, Token::Digit { .. })).unwrap_or(tokens.len());
    let digits = if digits.is_empty() && has_fraction { "0" } else { digits };
    let mut digits = digits.chars().rev();
    let mut reversed = Vec::new();
    for token in tokens[first..].iter().rev() {
        match token {
            Token::Digit { is_padded } => reversed.extend(digits.next().or(is_padded.then_some('0'))),
            Token::Literal(c) => reversed.push(*c),
            _ => {}
        }
    }
    let prefix = Section { tokens: tokens[..first].to_vec(), ..Section::default() }.around("");
    prefix.chars().chain(digits.rev()).chain(reversed.into_iter().rev()).collect()
}

/// Returns `decimals` with a leading point. Pads three decimals to four, so that the point cannot be mistaken for a
/// thousands separator.
fn unambiguous_fraction(decimals: &str) -> String {
    format!(".{decimals}{}", if decimals.len() == 3 { "0" } else { "" })
}

/// Formats a number with at most eight decimals, which hides floating-point errors in formula results.
fn plain_number(number: f64) -> String {
    let text = format!("{number:.8}");
    match text.trim_end_matches('0').split_once('.') {
        Some((whole, "")) => whole.to_owned(),
        Some((whole, decimals)) => whole.to_owned() + &unambiguous_fraction(decimals),
        None => text,
    }
}

/// What a date format shows. If both `has_date` and `has_time` are false, it shows only the weekday.
#[allow(clippy::struct_excessive_bools, reason = "the flags are independent")]
struct DateParts {
    has_date: bool,
    has_time: bool,
    has_seconds: bool,
    is_elapsed: bool,
}

impl DateParts {
    /// Returns `None` for a number that spreadsheets cannot show as a date.
    fn display(&self, serial: f64, is_1904: bool) -> Option<String> {
        if !(0.0..MAX_SERIAL_DAY).contains(&serial) {
            return None;
        }
        let total_seconds = (serial * SECONDS_PER_DAY).round();
        let days = (total_seconds / SECONDS_PER_DAY).floor();
        // A spreadsheet stores 25:10 as one day plus 1:10. Display it as 25:10 again, because in a schedule it means
        // 01:10 on the next day.
        let counts_days = self.is_elapsed || (!self.has_date && days < 2.0);
        let seconds = if counts_days { total_seconds } else { total_seconds % SECONDS_PER_DAY };
        let mut time = format!("{:02}:{:02}", (seconds / 3_600.0).floor(), (seconds / 60.0).floor() % 60.0);
        if self.has_seconds && seconds % 60.0 > 0.0 {
            time = format!("{time}:{:02}", seconds % 60.0);
        }
        let (year, month, day, ..) =
            ExcelDateTime::new(days, ExcelDateTimeType::DateTime, is_1904).to_ymd_hms_milli();
        let date = format!("{year}-{month:02}-{day:02}");
        Some(match (self.has_date, self.has_time) {
            (true, true) => format!("{date} {time}"),
            (true, false) => date,
            (false, true) => time,
            (false, false) => WEEKDAYS[(days as usize + if is_1904 { 6 } else { 0 }) % 7].to_owned(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_as_their_format_shows_them() {
        for (code, number, shown) in [
            ("General", 19.499_999_999_999_996, "19.5"),
            ("General", 1.234, "1.2340"),
            ("@", 7.0, "7"),
            ("#,##0", 27_000.0, "27000"),
            ("0", 18.5, "19"),
            ("0.00", 1.005, "1.01"),
            ("#.00", 0.5, "0.50"),
            ("000", 7.0, "007"),
            ("0%", 0.5, "50%"),
            (r"#,##0.00\ [$€-407]", 1_219.5, "1219.50 €"),
            (r##""₩"#,##0_);[Red]\("₩"#,##0\)"##, -5.0, "-(₩5)"),
            (r#"_-* #,##0_-;\-* #,##0_-;_-* "-"_-;_-@_-"#, 0.0, "-"),
            (r#"#,##0;;"Free""#, 0.0, "Free"),
            (r#"0"만원""#, 17.0, "17만원"),
            (r#"0"."0,"만원""#, 175_000.0, "17.5만원"),
            (r#"[>=10000]0"만"0000"원";0"원""#, 15_000.0, "1만5000원"),
            (r#"[>=10000]0"만"0000"원";0"원""#, 5_000.0, "5000원"),
            (r#""A"General"번""#, 7.0, "A7번"),
            ("0.00 USD", 5.0, "5.00 USD"),
            (r"00\:00", 930.0, "09:30"),
            ("0.00E+00", 1_500.0, "1500"),
            (";;;", 5.0, ""),
        ] {
            assert_eq!(DisplayFormat::parse(code).number(number, false), shown, "{code}");
        }
        assert_eq!(DisplayFormat::parse(r#"@"석""#).text("R"), "R석");
        assert_eq!(DisplayFormat::parse("0.00").text("R"), "R");
    }

    #[test]
    fn dates_and_times_are_read_in_iso_form_whatever_their_number_format() {
        let evening = 46_448.812_499_9;
        for (code, number, shown) in [
            ("mm-dd-yy", evening, "2027-03-02"),
            (r#"m"월" d"일"\ \(aaa\)"#, evening, "2027-03-02"),
            ("ddd", evening, "Tue"),
            ("m/d/yy h:mm", evening, "2027-03-02 19:30"),
            (r"[$-412]AM/PM\ h:mm;@", evening, "19:30"),
            ("h:mm:ss", 0.378_472_222, "09:05"),
            ("h:mm", 1.048_611_111, "25:10"),
            ("[h]:mm", 1.048_611_111, "25:10"),
            ("d.m.yyyy hh:mm", 46_447.999_999_99, "2027-03-02 00:00"),
            ("d.m.yyyy", -1.0, "#####"),
        ] {
            assert_eq!(DisplayFormat::parse(code).number(number, false), shown, "{code}");
        }
        let in_1904 = |code| DisplayFormat::parse(code).number(evening - 1_462.0, true);
        assert_eq!([in_1904("d.m.yy h:mm"), in_1904("aaa")], ["2027-03-02 19:30", "Tue"]);
        assert_eq!(DisplayFormat::parse("h:mm").iso_date("2027-03-02T19:30:00.000"), "19:30");
    }
}
