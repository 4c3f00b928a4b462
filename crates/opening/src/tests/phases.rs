//! Tests of presale and general sale phases, and of joining again.

use serde_json::json;
use usher_events::event::*;
use usher_events::ids::{Hash, Ticket};
use usher_events::policy::{Join, Phase, Policy};

use super::fixtures::*;
use super::{Refusal, Scenario, at, given};
use crate::{Command, Joiner, ShowingPatch};

const KIM_SUBJECT: Hash = Hash([0x6b; 32]);

fn join_as_kim(ticket: Ticket, groups: &[&str]) -> Command {
    let groups = Some(groups.iter().map(ToString::to_string).collect());
    Command::Join { ticket, joiner: Joiner { groups, ..Joiner::person(KIM_SUBJECT) } }
}

/// Members may book two seats. From `at(100)` anyone may book three.
fn presale_policy() -> Policy {
    let general = Phase { starts_at: at(100), join: Join::Anyone, groups: Vec::new(), max_seats: Some(3) };
    let groups = vec!["members".to_owned()];
    Policy { join: Join::Claim, groups, max_seats: 2, phases: vec![general], rejoin: true, ..policy() }
}

fn join_and_enter(sale: &mut Scenario, ticket: Ticket) {
    sale.execute(join_as_kim(ticket, &["press", "members"]));
    sale.now = sale.now.plus_s(1);
    sale.run_due_timers();
    sale.execute(Command::Enter { ticket });
}

/// Kim has booked two seats with Ann's ticket.
fn scenario_where_kim_booked(policy: Policy) -> Scenario {
    let mut sale = given(open_events_with_policy(policy));
    join_and_enter(&mut sale, ANN);
    sale.execute(hold(1, ANN, &["A1", "A2"]));
    sale.execute(confirm(1, 1, "p-1"));
    sale
}

const ALREADY_SERVED_REFUSAL: Refusal = Refusal::AlreadyServed { state: TicketState::Done };

#[test]
fn only_listed_groups_can_join_a_presale_until_the_next_phase_starts() {
    let sale = given(open_events_with_policy(presale_policy()));
    sale.when(join_as_kim(ANN, &["press"])).then_refused(Refusal::NotInGroup { retry_at: Some(at(100)) });
    sale.when(Command::join(BEN)).then_refused(Refusal::ClaimNeeded);
    assert_eq!(sale.opening.next_due(at(0)), Some(at(100)));
    let mut general = sale.at(at(100));
    let changed = ["groups", "join", "max_seats", "phases"].map(ToOwned::to_owned).into();
    let policy = Policy { max_seats: 3, rejoin: true, ..policy() };
    assert_eq!(general.run_due_timers(), [PolicyChanged { at: at(100), policy, changed }.into()]);
    general.when(join_as_kim(ANN, &[])).then_accepted();
}

#[test]
fn a_persons_seat_limit_applies_across_phases() {
    let sale = scenario_where_kim_booked(presale_policy());
    sale.when(join_as_kim(BEN, &["members"])).then_refused(ALREADY_SERVED_REFUSAL);
    let mut general = sale.at(at(100));
    general.run_due_timers();
    join_and_enter(&mut general, BEN);
    general.when(hold(2, BEN, &["A3", "A4"])).then_refused(Refusal::TooManySeats {
        max_seats: 3,
        held: 0,
        booked: 2,
    });
    general.execute(hold(2, BEN, &["A3"]));
}

#[test]
fn a_person_who_booked_cannot_rejoin_with_a_claim_once_claims_are_optional() {
    let mut sale = scenario_where_kim_booked(Policy { join: Join::Claim, ..policy() });
    sale.execute(change_policy(json!({"join": "anyone"})));
    sale.when(join_as_kim(BEN, &[])).then_refused(ALREADY_SERVED_REFUSAL);
}

#[test]
fn a_customer_who_cancelled_joins_again_at_the_back_only_if_the_policy_allows_it() {
    let mut sale = scenario_where_kim_booked(Policy { rejoin: false, ..presale_policy() });
    sale.execute(cancel(1));
    sale.when(join_as_kim(BEN, &["members"])).then_refused(ALREADY_SERVED_REFUSAL);
    sale.execute(change_policy(json!({"rejoin": true})));
    sale.execute(join_as_kim(BEN, &["members"]));
    assert_eq!(sale.state_and_number(BEN), (TicketState::Waiting, Some(2)));
}

#[test]
fn a_customer_whose_showing_the_venue_cancelled_can_always_book_another() {
    let mut sale = scenario_where_kim_booked(Policy { join: Join::Claim, ..policy() });
    let patch = ShowingPatch { cancelled: Some(true), ..ShowingPatch::default() };
    sale.execute(Command::ChangeShowing {
        showing: showing_id(EVENING_SHOWING),
        patch,
        only_if_unsold: false,
    });
    sale.run_due_timers();
    join_and_enter(&mut sale, BEN);
    let (showing, seats, ticket_types) = (showing_id("matinee"), seats(&["A1"]), [].into());
    sale.execute(Command::Hold {
        hold: hold_id(2),
        ticket: BEN,
        showing,
        seats,
        wheelchair: false,
        ticket_types,
    });
    sale.execute(confirm(2, 2, "p-2"));
    sale.when(join_as_kim(CAT, &[])).then_refused(ALREADY_SERVED_REFUSAL);
}

#[test]
fn past_or_unordered_phases_and_groups_without_claims_are_refused() {
    let phase = |seconds| json!({"starts_at": at(seconds).to_rfc3339(), "join": "anyone"});
    for (patch, field) in [
        (json!({"phases": [phase(0)]}), "policy.phases[0].starts_at"),
        (json!({"phases": [phase(9), phase(9)]}), "policy.phases[1].starts_at"),
        (json!({"groups": ["members"]}), "policy.groups"),
        (json!({"max_per_source_after_draw": 5}), "policy.max_per_source_after_draw"),
    ] {
        given(open_events()).when(change_policy(patch)).then_invalid(field);
    }
}
