//! Tells the signs of Western text from the letters of other encodings that have the same bytes.
//!
//! A real sign stands beside a word or a number, as in `Ciné®` or `8½`. A misread letter stands inside a word: Polish
//! `Mały` becomes `Ma³y`, and French `Réduit` in the encoding of MS-DOS becomes `R‚duit`.

/// Whether `c` is neither ASCII nor a letter.
pub(super) fn is_sign(c: char) -> bool {
    !c.is_ascii() && !c.is_alphabetic()
}

/// Whether every sign in `text` stands where a writer would put it.
pub(super) fn are_well_placed(text: &str) -> bool {
    let chars = Vec::from_iter(format!(" {text} ").replace('\u{a0}', " ").chars());
    let has_footnotes =
        text.contains('²') || chars.array_windows().any(|pair| matches!(pair, ['\n', '¹' | '³']));
    let has_closing_quote = text.contains(['‘', '’']);
    let has_question_mark = text.contains('?');
    let has_exclamation_mark = text.contains('!');
    let has_euros = text.contains('€');

    chars.array_windows().all(|&[before, sign, after]| {
        let starts_word = !before.is_alphabetic();
        let ends_word = !after.is_alphabetic();
        let touches_ascii = before.is_ascii() || after.is_ascii();
        let is_in_number =
            before.is_ascii_digit() && after.is_ascii() || before.is_ascii() && after.is_ascii_digit();
        match sign {
            _ if !is_sign(sign) => true,
            '’' | '–' | '—' | '…' | '€' => true,
            '´' | '·' | '×' | '\u{ad}' => touches_ascii,
            '«' | '»' | '‹' | '›' | '“' | '”' | '‘' | '•' => starts_word || ends_word,
            '„' => starts_word,
            '‚' => starts_word && has_closing_quote,
            '¿' => starts_word && has_question_mark,
            '¡' => starts_word && has_exclamation_mark,
            '®' | '™' | '©' | '°' | '²' | '†' => ends_word || after.is_ascii_uppercase(),
            // These are `ą` and `ł` in Polish, which end many words.
            '¹' | '³' => ends_word && (starts_word || has_footnotes || has_euros),
            _ => is_in_number || starts_word && ends_word && touches_ascii,
        }
    })
}
