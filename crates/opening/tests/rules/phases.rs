//! Phases: each starts at its time, before anything else happens, and changes only what it announced.

use usher_events::event::Event;

use super::waiting_room::WaitingRoom;

/// `room` is as it was before the event.
pub(super) fn check(event: &Event, timer: bool, room: &WaitingRoom) -> Result<(), String> {
    let mut policy = room.policy().clone();
    let is_due = !room.closed() && policy.phases.first().is_some_and(|phase| phase.starts_at <= event.at());
    match event {
        Event::PolicyChanged(event) if timer => {
            rule!(is_due, "a timer changed the policy while no phase was due");
            let phase = policy.phases.remove(0);
            (policy.join, policy.groups) = (phase.join, phase.groups);
            policy.max_seats = phase.max_seats.unwrap_or(policy.max_seats);
            rule!(event.policy == policy, "a phase started as {:?}", event.policy);
        }
        _ => rule!(!is_due || timer, "{} came before a phase that was due", event.kind()),
    }
    Ok(())
}
