//! Tests of schedules as cinemas print them, and of the text around their rows.

use super::*;

/// Returns each showing as its title, plan and local start, or the errors.
fn local(file: &str, options: Value, programme: &Value) -> String {
    let check = check_bytes(file.as_bytes(), &options, programme);
    if !check.faults.is_empty() {
        return outcome(&check).join(", ");
    }
    let describe = |ScheduleLine { showing, .. }: &ScheduleLine| {
        let start = times::wall_clock(showing.starts_at, Some("Asia/Seoul")).strftime("%d %R");
        format!("{} {} {start}", showing.title, showing.plan)
    };
    Vec::from_iter(check.showings.iter().map(describe)).join(", ")
}

fn in_draft(file: &str) -> String {
    local(file, json!({}), &json!({"draft": true}))
}

#[test]
fn times_across_the_columns_or_in_one_cell_are_separate_showings() {
    for file in [
        "날짜,상영관,영화,1회,2회,3회,4회\n2027-03-14,1관,A,10:00,13:00,19:30,-",
        "날짜,상영관,영화,상영시간,,\n2027-03-14,1관,A,10:00,13:00,19:30",
        "날짜,상영관,영화,회차\n2027-03-14,1관,A,10시 13시 19시 30분",
        "날짜,상영관,영화,상영시간\n2027-03-14,1관,A,\"오전 10:00\n오후 1:00\n오후 7:30\"",
        "Date,Hall,Film,Show 1,2nd show,Time 3\n2027-03-14,1,A,10am,1 PM,7:30p\nTotal,,,1,1,1",
        "Date,Hall,Film,Time,Time,Time\n2027-03-14,1,A,10:00,13:00,19:30",
        "Date,Hall,Film,Matinee,Evening\n2027-03-14,1,A,10:00 / 13:00,19:30",
        "Date,Hall,Film,Showtimes\n2027-03-14,1,A,\"10:00a, 1:00p, 7:30p\"",
        "Date,Hall,Film,Times\n2027-03-14,1,A,10:00~12:00 13:00~15:00 19:30~21:30",
        "Film,Hall,Sun 14 Mar 2027,Mon 15 Mar 2027\nA,1,10:00 13:00 19:30,",
    ] {
        assert_eq!(in_draft(file), "A hall-1 14 10:00, A hall-1 14 13:00, A hall-1 14 19:30", "{file}");
    }
}

#[test]
fn times_that_could_mean_something_else_are_refused_or_asked_about() {
    let row = |headings: &str, times: &str| format!("Date,Hall,Film,{headings}\n2027-03-14,1,A,{times}");
    for (file, expected) in [
        (row("Times", "11:00 1:45 7:15 PM"), "2 MorningOrEvening"),
        (row("Times", "11:00 12:30 10:15"), "2 MorningOrEvening"),
        (row("Times", "12:00 2:30 19:00"), "2 MorningOrEvening"),
        (row("Time,Start", "18:30,19:00"), "1 UnknownScheduleColumn"),
        (row("Times", "\"1:00, 4:00, 7:30\"\n2027-03-14,2,B,19:00"), "2 MorningOrEvening"),
        (row("Matinee,Evening", "13:00,\n2027-03-14,2,B,,7:30"), "3 MorningOrEvening"),
        (row("Matinee,Evening", "2:00,\n2027-03-14,2,B,,19:30"), "2 MorningOrEvening"),
        (row("Matinee,Evening", "13:00,\n2027-03-14,2,B,,07:30"), "3 Contradiction"),
        (row("조조,심야", "08:00,12:30"), "2 MorningOrEvening"),
        (row("Start,Band", "7:30,evening\n2027-03-14,2,B,19:00,"), "2 MorningOrEvening"),
        (row("Times", "22:00 1:00 3:00"), "2 WhichNight"),
        (row("Times", "09:30 7:30"), "2 MorningOrEvening"),
        (row("Times", "10:00 19:00(GV)"), "2 BadTime"),
        (row("Times,End", "10:00 19:00,21:00"), "2 OneEndForSeveral"),
        (row("Time,", "19:00,21:00"), "1 UnknownScheduleColumn"),
        (row("Start,End,Start,End", "10:00,12:00,13:00,15:00"), "1 UnsupportedLayout"),
        (row("Fri,Sat", "10:00,13:00"), "1 UnsupportedLayout"),
        ("Date,Film,1관,2관\n2027-03-14,A,10:00,13:00".to_owned(), "1 UnsupportedLayout"),
    ] {
        assert_eq!(in_draft(&file), expected, "{file}");
    }
}

#[test]
fn a_column_of_dotted_times_is_read_like_the_clear_times_beside_it() {
    let days = "Film,Hall,14 Mar 2027,15 Mar 2027\nA,1,19:00,13.00";
    assert_eq!(in_draft(days), "A hall-1 14 19:00, A hall-1 15 13:00");
    let parts = "Film,Hall,Date,Matinee,Evening\nA,1,2027-03-14,13.00,19:00";
    assert_eq!(in_draft(parts), "A hall-1 14 13:00, A hall-1 14 19:00");
}

#[test]
fn a_file_without_dates_is_refused_before_any_question_about_its_columns() {
    let file = "영화,상영관,기간,상영시간\nA,1관,2027-03-14~2027-03-16,10:00 14:00";
    let refused = check(file, &json!({"draft": true}));
    assert_eq!(
        (outcome(&refused).concat().as_str(), offered(&refused).len()),
        ("1 MissingScheduleColumn", 0)
    );
}

#[test]
fn a_format_becomes_part_of_the_title_in_both_languages() {
    let file = "Film,Korean title,Hall,Date,Start,Format,구분\nDune,듄,1,2027-03-14,10:00,3D,자막\n\
        Dune,,1,2027-03-14,13:00,,더빙\nUp 3D,,1,2027-03-14,16:00,3D,\nUp,,1,2027-03-14,19:00,-,";
    let check = check(file, &json!({"draft": true}));
    let titles = Vec::from_iter(check.showings.iter().map(|line| line.showing.title.as_str()));
    assert_eq!(titles, ["Dune (3D 자막)", "Dune (더빙)", "Up 3D", "Up"]);
    assert_eq!(check.showings[1].showing.titles["ko"], "듄 (더빙)");
}

#[test]
fn a_file_without_halls_is_for_the_only_hall_and_otherwise_asks_which() {
    let file = "Film,Date,Start\nA,2027-03-14,19:30";
    assert_eq!(in_draft(file), "A hall-1 14 19:30");
    let one = json!({"halls": [{"plan": "main", "name": "The Regal"}]});
    assert_eq!(local(file, json!({}), &one), "A main 14 19:30");
    let two = published(json!([]));
    assert_eq!(offered(&check(file, &two)), ["--only-hall plan-1", "--only-hall plan-2"]);
    assert_eq!(local(file, json!({"only_hall": "plan-2"}), &two), "A plan-2 14 19:30");
    assert_eq!(local(&format!("2관 상영시간표\n{file}"), json!({}), &two), "A plan-2 14 19:30");
}

#[test]
fn a_date_in_the_title_applies_only_when_confirmed_and_never_to_a_range_of_days() {
    let file = |title: &str, more: &str| format!("{title}\n영화,관,상영시간\nA,1관,19:30{more}");
    let day = file("2027년 3월 14일(일) 상영시간표", "");
    assert_eq!(offered(&check(&day, &json!({"draft": true}))), ["--only-date 2027년 3월 14일(일)"]);
    assert_eq!(
        local(&day, json!({"only_date": "2027년 3월 14일(일)"}), &json!({"draft": true})),
        "A hall-1 14 19:30"
    );
    for week in [file("2027-03-14 ~ 2027-03-20", ""), file("2027-03-14", "\n2027-03-15\nA,1관,13:00")] {
        assert_eq!(in_draft(&week), "2 MissingScheduleColumn", "{week}");
    }
}

#[test]
fn a_start_after_midnight_is_asked_about_even_in_a_hall_without_earlier_rows() {
    assert_eq!(in_draft(&rows("A,1,2027-03-14,19:00\nB,2,2027-03-14,00:30")), "3 WhichNight");
    assert_eq!(in_draft("Film,Hall,Start\nA,1,2027-03-14 00:30"), "A hall-1 14 00:30");
}

#[test]
fn only_titles_and_totals_are_skipped_without_an_answer() {
    let showing = "A,1,2027-03-14,19:30";
    for (file, line) in [
        (rows(&format!("[Gangnam],,,\n{showing}")), 2),
        (rows(&format!("{showing}\n※ 학교 단체 관람")), 3),
        (rows(&format!("{showing}\n19:30 is a private hire")), 3),
        (rows(&format!("{showing}\nTotal closure of Hall 1 after 18:00")), 3),
        (rows(&format!("{showing}\nTotal refit of Hall 1")), 3),
        (format!("All shows in 3D\n{}", rows(showing)), 1),
        (format!("전 회차 더빙\n{}", rows(showing)), 1),
        (format!("Screen 2 is closed\n{}", rows(showing)), 1),
        ("Film,Hall,Date,1회,2회\nA,1,2027-03-14,19:30,\nB,2,2027-03-14,,".to_owned(), 3),
    ] {
        assert_eq!(in_draft(&file), format!("{line} SkippedNote"), "{file}");
        let confirmed = json!({"skip_notes": [line.to_string()]});
        assert_eq!(local(&file, confirmed, &json!({"draft": true})), "A hall-1 14 19:30");
    }
    let plain =
        format!("Star Cinema\nWeek 11\n{}", rows(&format!("Sunday 14 March\n{showing}\n-----\n총 1회")));
    assert_eq!(in_draft(&plain), "A hall-1 14 19:30");
}

#[test]
fn a_column_is_offered_only_the_roles_that_its_values_fit() {
    let opening = published(json!([]));
    let offers = |heading: &str, value: &str| {
        let file = format!("Film,Date,Start,{heading}\nA,2027-03-14,19:30,{value}");
        offered(&check(&file, &opening)).join(" ").replace("--column ", "")
    };
    assert_eq!(offers("link", "https://example.org/a"), "ignore=4");
    assert_eq!(offers("Doors", "19:00"), "ignore=4");
    assert_eq!(offers("Out", "21:30"), "ignore=4 start=4 end=4");
    assert_eq!(offers("Saal", "2"), "ignore=4 hall=4");
    let halls_across = check("날짜,시간,1관,2관\n2027-03-14,10:00,A,B", &opening);
    assert_eq!(
        (outcome(&halls_across), offered(&halls_across).len()),
        (vec!["1 MissingScheduleColumn".to_owned()], 0)
    );
}
