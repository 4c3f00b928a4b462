//! Tells Korean words from the Hangul that text in another language turns into when it is decoded as CP949.
//!
//! Such text is spread over all 2,350 common syllables, whereas Korean mostly uses a sixth of them.

use std::collections::BTreeSet;

use crate::sheet::is_hangul;

/// Syllables that are frequent in everyday Korean, or in the names of tickets, seats and places.
const FREQUENT_SYLLABLES: &str = "\
    가각간갈감값강같개객거건검것게겨격결경계고곡골공과관광교구국군권규그극근글금급기길까꽃꿈끝나난날남내\
    너네녀년념노놀농누눈뉴는능니다단달답당대더덕데도독돈동되된두드든들등디때라락란람랑래랜램러럽레려력례\
    로록료루룸류르른를름리린릴림마막만말매맥맨머메멤며면명모목무문물뮤미민밀바박반발밤방배백버번범법베벤\
    변별병보복본봄봉부북분불브블비빛사산살삼상새색생서석선설섬성세션소속송수순술숲스슬승시식신실심십아악\
    안암앞애액야양어언업없에엔여역연열영예오옥온올와완왕외요용우운움워원월위유육율으은을음응의이인일임입\
    있자작잔장재저적전절점접정제조족존종좌주죽준중증지직진집차참창책처천철첨청체초촌최추축춘출충취측층치\
    친침카커컨컬케켓코콘쿠크클키타탄태택탠터테토통투트특티팀파판패팬퍼페편평포폰표풀품풍프플피픽필하학한\
    할함합항해행향허현협형혜호홀홍화확환활황회후휠휴흥희히";
/// How many frequent syllables make up for one that is not.
const FREQUENT_PER_INFREQUENT: usize = 2;

fn is_frequent(c: char) -> bool {
    FREQUENT_SYLLABLES.contains(c)
}

/// Returns how many of the distinct syllables in `text` are frequent, and how many are not.
fn count(text: &str) -> (usize, usize) {
    let syllables = BTreeSet::from_iter(text.chars().filter(|c| is_hangul(*c)));
    let frequent = syllables.iter().filter(|c| is_frequent(**c)).count();
    (frequent, syllables.len() - frequent)
}

/// Whether `text` has a word of frequent syllables, and few other syllables. Hanja do not count.
pub(super) fn are_everyday_korean(text: &str) -> bool {
    let has_word = text.split(|c| !is_frequent(c)).any(|run| run.chars().count() > 1);
    let (frequent, others) = count(text);
    has_word && frequent > FREQUENT_PER_INFREQUENT * others
}

pub(super) fn are_half_frequent(text: &str) -> bool {
    let (frequent, others) = count(text);
    frequent >= others
}
