//! Decides which text around a table can be skipped without asking the user: only titles and totals.

use crate::halls::mentions_blocking;
use crate::prices::heading::{TOTAL_WORDS, is_in_word_list, mentions, words};

const NOTE_MARKS: [char; 4] = ['※', '*', '†', '!'];
/// Words that make a line an instruction or a condition, even if it stands where a title would.
const INSTRUCTION_WORDS: &str = "note nb please not no only except cancel cancelled canceled postponed private hire \
    closure tbc tba provisional extra surcharge supplement add discount hinweis nur zuschlag 주의 참고 취소 대관 휴관 휴무 연기 \
    미정 마세요 않음 제외 한정 전용 추가 할증 할인 별도";

/// Returns whether `text` tells the reader something about what is sold.
pub(crate) fn is_instruction(text: &str) -> bool {
    // `No. 2` is a number, not a negation.
    let text = text.replace("No.", "");
    mentions_blocking(&text) || mentions(&text, INSTRUCTION_WORDS)
}

/// Returns whether a line above a table's headings is a title, and not a note.
pub(crate) fn is_title(text: &str) -> bool {
    let is_decorated = text.ends_with(NOTE_MARKS);
    (is_decorated || !text.starts_with(NOTE_MARKS)) && !is_instruction(text)
}

/// Returns whether a line starts with a word such as `Total`, and says nothing about what is sold.
pub(crate) fn is_total(text: &str) -> bool {
    let is_total_word = |word: &String| is_in_word_list(word, TOTAL_WORDS) || word == "총";
    let words = words(text);
    let first_two = words.iter().take(2).map(String::as_str).collect();
    words.first().into_iter().chain([&first_two]).any(is_total_word) && !is_instruction(text)
}

/// Returns whether a line has words or numbers, unlike a rule such as `-----` or Excel's `sep=;`.
pub(crate) fn has_text(text: &str) -> bool {
    text.contains(char::is_alphanumeric) && !text.starts_with("sep=")
}
