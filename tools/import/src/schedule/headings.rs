//! The roles of a schedule's columns, and the headings that imply them.

use std::ops::Range;

use usher_halls::FORMAT_WORDS;

use super::cells;
use super::names::name_key;
use super::times::DAY_START_MINUTES;
use crate::prices::heading::{is_in_word_list, mentions, words};
use crate::sheet::Row;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    Film,
    KoreanTitle,
    EnglishTitle,
    /// The film's title in the other language: Korean if the `Film` column is English, and the reverse.
    TranslatedTitle,
    FilmCode,
    AgeRating,
    Distributor,
    Venue,
    Region,
    Hall,
    Date,
    Weekday,
    Start,
    End,
    RunningTime,
    Band,
    /// How the film is shown, such as `3D` or `자막`. It becomes part of the title.
    Format,
    Ignored,
}

/// Each role with its name in `--column` and its recognised headings, normalised by `name_key`.
pub(super) const ROLES: [(Role, &str, &str); 18] = [
    (
        Role::Film,
        "film",
        "film movie title filmtitle movietitle filmname moviename feature show event production originaltitle movienm \
         영화 영화명 영화제목 제목 작품 작품명 상영작 공연 공연명 원제",
    ),
    (
        Role::KoreanTitle,
        "korean-title",
        "korean koreantitle titleko titlekr titlekorean titleinkorean filmko filmkorean koreanname 한글제목 한국어제목 \
         국문제목 한글명 국문명 한글영화명 제목한글 제목한국어 영화명한글 영화명국문",
    ),
    (
        Role::EnglishTitle,
        "english-title",
        "english englishtitle titleen titleenglish titleinenglish filmen filmenglish englishname 영문제목 영어제목 \
         영문명 영제 movienmen 영문영화명 제목영문 제목영어 영화명영문",
    ),
    (Role::TranslatedTitle, "translated-title", "translatedtitle translation localtitle 번역제목 번역"),
    (
        Role::FilmCode,
        "film-code",
        "filmcode moviecode titlecode filmid movieid titleid filmno filmnumber moviecd kobiscode kobis 영화코드 영화대표코드 \
         대표코드 작품코드 영화번호 kobis코드 kobis영화코드",
    ),
    (
        Role::AgeRating,
        "age-rating",
        "agerating rating rated age agelimit cert certificate certification classification contentrating mpaa mpaarating \
         bbfc fsk watchgrade watchgradenm 관람등급 관람가 상영등급 영화등급 연령등급 심의등급 관람연령",
    ),
    (
        Role::Distributor,
        "distributor",
        "distributor distributors distributorname distributedby 배급사 배급사명 배급",
    ),
    (Role::Region, "region", "region regionname 지역 지역명"),
    (
        Role::Venue,
        "venue",
        "venue venuename cinema cinemaname theatre theater site location branch 극장 극장명 영화관 영화관명 지점 지점명 \
         장소 공연장",
    ),
    (
        Role::Hall,
        "hall",
        "hall hallname hallno screen screenname screenno auditorium room 상영관 상영관명 관 관명 스크린 홀",
    ),
    (
        Role::Date,
        "date",
        "date showdate screeningdate startdate 날짜 일자 상영일 상영일자 상영날짜 공연일 공연일자",
    ),
    (Role::Weekday, "weekday", "weekday dayofweek day 요일"),
    (
        Role::Start,
        "start",
        "start starts starttime startsat begin begins time showtime from datetime dateandtime 시작 시작시간 시작시각 \
         시간 시각 상영시간 상영시각 상영시작 상영시작시간 일시 상영일시 시작일시 times showtimes starttimes 시간표 상영시간표",
    ),
    (
        Role::End,
        "end",
        "end ends endtime endsat finish finishes until to 종료 종료시간 종료시각 상영종료 상영종료시간 종료일시 끝",
    ),
    (
        Role::RunningTime,
        "running-time",
        "runtime runningtime duration length minutes runtimemin runningtimemin durationmin 러닝타임 런타임 러닝타임분 \
         상영시간분",
    ),
    (
        Role::Band,
        "band",
        "band priceband timeband tariff pricetier pricegroup 요금대 요금구분 요금제 요금유형 가격대 가격구분 시간대",
    ),
    (
        Role::Format,
        "format",
        "format version 2d3d subdub 포맷 버전 상영포맷 상영타입 상영형태 상영방식 상영유형 자막더빙 더빙자막",
    ),
    // Columns with other film details or serial numbers are ignored without asking, because they cannot affect sales.
    (Role::Ignored, "ignore", "no nr genre director cast country 번호 순번 연번 회차 장르 감독 출연 국가"),
];
const NUMBERED_START_WORDS: &str = "show shows showing showings showtime screening screenings session sessions time start \
    회 회차 상영 회상영 시간";
const DAYPART_WORDS: &str = "morning matinee matinée afternoon evening night late 조조 오전 오후 저녁 심야";

pub(super) fn heading_role(cell: &str) -> Option<Role> {
    let find = |text: &str| {
        let key = name_key(text);
        ROLES.iter().find(|(.., headings)| headings.split(' ').any(|one| one == key)).map(|(role, ..)| *role)
    };
    // Ignore a harmless remark in a heading, such as `(optional)` or `(HH:MM)`. Others, such as `(UTC)` or
    // `(Japanese)`, change the column's meaning, so the heading stays unknown.
    let without_remark = || {
        let (heading, remark) = cell.split_once('(')?;
        let role = find(heading)?;
        let remark = name_key(remark);
        let is_format = remark.chars().all(|c| "ymdh24".contains(c));
        let is_harmless = ["optional", "required", "local", "선택", "필수"].contains(&remark.as_str());
        (is_format || is_harmless || find(&remark) == Some(role)).then_some(role)
    };
    let numbered = || is_numbered_start(cell).then_some(Role::Start);
    if cell == "#" { Some(Role::Ignored) } else { find(cell).or_else(without_remark).or_else(numbered) }
}

impl Role {
    /// Returns whether the role describes a film, and cannot change what is sold.
    pub(super) fn is_film_detail(self) -> bool {
        matches!(self, Self::AgeRating | Self::Distributor)
    }
}

pub(super) fn role_name(role: Role) -> &'static str {
    ROLES.iter().find(|(other, ..)| *other == role).map_or("", |(_, name, _)| name)
}

pub(super) fn known_headings(row: &Row) -> usize {
    let known = row.non_empty_cells().filter(|cell| heading_role(cell).is_some()).count();
    let has_days = || row.non_empty_cells().filter(|cell| cells::date_heading(cell).is_some()).count() > 1;
    known + usize::from(known == 1 && has_days())
}

/// Returns whether the heading numbers a day's showings, as `1회`, `Show 2` and `3rd` do.
pub(super) fn is_numbered_start(cell: &str) -> bool {
    let key = name_key(cell);
    let rest = key.replace(|c: char| c.is_ascii_digit(), "");
    let ordinals = ["st", "nd", "rd", "th", "제"];
    let noun = ordinals.iter().filter_map(|ordinal| rest.strip_prefix(ordinal)).chain([rest.as_str()]);
    (1..=2).contains(&(key.len() - rest.len()))
        && !rest.is_empty()
        && noun.into_iter().any(|noun| noun.is_empty() || is_in_word_list(noun, NUMBERED_START_WORDS))
}

/// Returns whether a column of times with this heading has starts. With other content, it is something else.
pub(super) fn may_head_starts(cell: &str) -> bool {
    let key = name_key(cell);
    is_in_word_list(&key, NUMBERED_START_WORDS)
        || is_in_word_list(&key, DAYPART_WORDS)
        || matches!(key.parse::<u8>(), Ok(1..=20))
}

/// Returns the starts, in minutes since midnight, that a heading or band such as `Evening` rules out.
pub(super) fn excluded_starts(name: &str) -> Range<u32> {
    let has = |known| mentions(name, known);
    if has("morning am 조조 오전") {
        0..0
    } else if has("matinee matinée") {
        0..DAY_START_MINUTES
    } else if has("afternoon pm 오후") {
        60..12 * 60
    } else if has("evening 저녁") {
        60..13 * 60
    } else if has("night late 심야") {
        DAY_START_MINUTES..13 * 60
    } else {
        0..0
    }
}

/// Returns whether a heading stands for several times, so that the unheaded columns after it continue it.
pub(super) fn is_plural(cell: &str) -> bool {
    is_in_word_list(
        &name_key(cell),
        "times showtimes starttimes showings screenings sessions 시간표 상영시간표 회차",
    )
}

pub(super) fn mentions_format(text: &str) -> bool {
    mentions(text, FORMAT_WORDS)
}

pub(super) fn is_format(cell: &str) -> bool {
    words(&cell.replace('+', " ")).iter().all(|word| is_in_word_list(word, FORMAT_WORDS))
}
