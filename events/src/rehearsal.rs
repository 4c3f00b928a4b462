//! How a load test's opening is told from a real sale.

/// Returns whether the opening with this id and initial title was created by `usher rehearse`. Up to release 0.4.0, the
/// rehearsal of a draft kept the draft's title, so its generated id, which ends in the Unix time, also counts. The
/// analytics views repeat this test in SQL.
pub fn is_rehearsal(opening: &str, title: &str) -> bool {
    let is_rest_of_time =
        |digits: &str| digits.len() == 9 && digits.bytes().all(|byte| byte.is_ascii_digit());
    title == "A rehearsal" || opening.strip_prefix("rehearsal-1").is_some_and(is_rest_of_time)
}
