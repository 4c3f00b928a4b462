//! What an earlier usher stored in Postgres, after `usher migrate`.

use sqlx::AssertSqlSafe;
use usher_events::event::Event;
use usher_projector::booking::memory::MemoryBookings;
use usher_projector::booking::postgres::PostgresBookings;
use usher_projector::checkpoints::{MIGRATIONS, migrate};

use crate::contents::every_event::every_event;
use crate::contents::same_answers::{apply, cases, choices, runtime};
use crate::contents::staff::refunds;
use crate::support::answers::{Questions, assert_same};
use crate::support::history::Fact;
use crate::support::play::play;
use crate::support::servers::PostgresCorner;
use crate::support::told::{after_facts, ann_holds, facts, go_on};

/// The last migration under which each seat of each showing had a row.
const A_ROW_FOR_EACH_SEAT: i64 = 7;

/// The tables as they were when each seat had a row, with what `facts` say.
async fn a_row_for_each_seat(facts: &[Fact]) -> PostgresCorner {
    let (now, before) = (PostgresCorner::new().await, PostgresCorner::empty().await);
    MIGRATIONS.run_to(A_ROW_FOR_EACH_SEAT, &before.pool).await.unwrap();
    apply(&PostgresBookings::new(now.pool.clone()), facts, &[9]).await;
    let now_in = &now.schema;
    let mut copies = vec![
        format!("INSERT INTO plans (opening, plan, body) SELECT opening, plan, body FROM {now_in}.plans"),
        format!(
            "INSERT INTO showings (opening, showing, title, starts_at, plan, version)
             SELECT opening, showing, title, starts_at, plan, version FROM {now_in}.showings ORDER BY rank"
        ),
        format!(
            "INSERT INTO holds SELECT opening, hold, ticket, showing, seats, state, expires_at, given FROM {now_in}.holds"
        ),
        format!(
            "INSERT INTO bookings SELECT opening, booking, ticket, hold, showing, seats, cancelled,
                                         payment_reference, late, reference FROM {now_in}.bookings"
        ),
    ];
    let same = ["places", "seats", "settlements", "operated"];
    copies.extend(same.map(|table| format!("INSERT INTO {table} SELECT * FROM {now_in}.{table}")));
    for copy in copies {
        sqlx::query(AssertSqlSafe(copy)).execute(&before.pool).await.unwrap();
    }
    now.remove().await;
    before
}

/// Without when bookings were made, which those tables did not know.
fn untimed(lines: Vec<String>) -> Vec<String> {
    let known = |line: String| line.split(", ").filter(|field| !field.starts_with("booked_at")).collect();
    lines.into_iter().map(known).collect()
}

#[tokio::test]
async fn money_that_was_due_before_there_was_a_list_is_on_it() {
    let (mut facts, _) = every_event();
    let is_cancellation = |fact: &Fact| matches!(fact, Fact::Happened(_, Event::BookingCancelled(_)));
    facts.truncate(facts.iter().position(is_cancellation).unwrap() + 1);
    let corner = a_row_for_each_seat(&facts).await;
    migrate(&corner.pool).await.unwrap();
    let mut expected = refunds(&after_facts(&facts).await.bookings, &Default::default()).await;
    expected.iter_mut().for_each(|refund| refund.due_at = None);
    assert_eq!(expected.len(), 2);
    assert_eq!(refunds(&PostgresBookings::new(corner.pool.clone()), &Default::default()).await, expected);
    corner.remove().await;
}

#[test]
fn seats_that_all_had_rows_are_answered_about_as_before_and_go_on() {
    let runtime = runtime();
    let case = |choices: Vec<_>| {
        runtime.block_on(async {
            let facts = play(&choices);
            let (stored, _) = facts.split_at(facts.len() / 2);
            let corner = a_row_for_each_seat(stored).await;
            migrate(&corner.pool).await.unwrap();
            let postgres = PostgresBookings::new(corner.pool.clone());
            for facts in [stored, &facts] {
                let memory = MemoryBookings::new(1);
                apply(&memory, facts, &[7]).await;
                go_on(&postgres, facts).await;
                let questions = Questions::about(facts);
                let expected = untimed(questions.ask_booking(&memory).await);
                assert_same("Postgres", &untimed(questions.ask_booking(&postgres).await), &expected);
            }
            corner.remove().await;
        });
        Ok(())
    };
    cases(12).run(&choices(250), case).unwrap();
}

/// Its views say 503 or wait meanwhile, and say nothing wrong.
#[tokio::test]
async fn a_projector_from_before_changes_nothing_and_does_not_stop_for_good() {
    let corner = PostgresCorner::new().await;
    apply(&PostgresBookings::new(corner.pool.clone()), &facts(ann_holds()), &[100]).await;
    for statement in [
        "INSERT INTO seats (opening, showing, seat, state, version) VALUES ('premiere', 'evening', 'D1', 0, 0)",
        "UPDATE seats SET state = 2, version = 3 WHERE opening = 'premiere' AND seat = 'A1'",
    ] {
        let fault = sqlx::query(statement).execute(&corner.pool).await.unwrap_err();
        let code = fault.as_database_error().unwrap().code().unwrap();
        // What begins with 22 or 23 was taken for poison.
        assert_eq!(code, "55000", "{fault}");
    }
    corner.remove().await;
}
