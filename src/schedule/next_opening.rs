//! `usher schedule import --from`: reads the halls, rules and blocked seats that a draft takes from an earlier opening.

use std::collections::{BTreeMap, HashSet};

use serde::Deserialize;
use serde_json::{Map, Value};
use usher_events::ids::{OpeningId, SeatId};
use usher_import::internal::EarlierHall;

use super::CommandError;
use super::api::Api;

/// Blocked seats are looked for in this many of a hall's last showings, because a broken seat may be booked in some.
const INSPECTED_SHOWINGS: usize = 10;

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub(super) enum BlockedSeats {
    Keep,
    Release,
}

#[derive(Deserialize)]
struct SeatMap {
    seats: Vec<Seat>,
}

#[derive(Deserialize)]
struct Seat {
    seat: SeatId,
    state: String,
}

/// Returns the earlier opening's rules, overridden by the draft's `own`. Phases are left out, because they have dates.
pub(super) async fn policy(api: &Api, earlier: &OpeningId, own: &Value) -> Result<Value, CommandError> {
    let mut policy = Map::deserialize(&api.read(earlier, "/policy").await?["policy"])?;
    policy.remove("phases");
    policy.extend(own.as_object().cloned().unwrap_or_default());
    Ok(policy.into())
}

/// Returns the earlier opening's halls. Fails with a question if seats are blocked and there is no `answer`.
pub(super) async fn halls(
    api: &Api,
    earlier: &OpeningId,
    answer: Option<BlockedSeats>,
) -> Result<Vec<EarlierHall>, CommandError> {
    let mut halls = EarlierHall::all_of(&api.content(earlier).await?.0);
    let mut question = String::new();
    for hall in &mut halls {
        let blocked = still_blocked(api, earlier, hall).await?;
        // The plan's blocks need an answer too, because they include those that an earlier `--from` kept.
        let mut planned = std::mem::take(&mut hall.plan.details.blocked);
        for (seat, showing) in blocked {
            let reason = match planned.remove(&seat) {
                Some(reason) => Some(reason),
                None => staff_reason(api, earlier, &showing, &seat).await?,
            };
            let Some(reason) = reason else { continue };
            match answer {
                Some(BlockedSeats::Keep) => hall.plan.details.blocked.extend([(seat, reason)]),
                Some(BlockedSeats::Release) => {}
                None => {
                    question += &format!(
                        "\n  {}, {seat}: {}",
                        hall.plan.seating.name.escape_debug(),
                        reason.escape_debug()
                    )
                }
            }
        }
    }
    if question.is_empty() { Ok(halls) } else { Err(CommandError::BlockedSeats(question)) }
}

/// Returns the seats that are blocked in one of the hall's last showings and free in no later one, with that showing.
async fn still_blocked(
    api: &Api,
    opening: &OpeningId,
    hall: &EarlierHall,
) -> Result<BTreeMap<SeatId, String>, CommandError> {
    let mut blocked = BTreeMap::new();
    let mut free = HashSet::new();
    for showing in hall.showings.iter().take(INSPECTED_SHOWINGS) {
        let map: SeatMap =
            serde_json::from_value(api.read(opening, &format!("/showings/{showing}/seats")).await?)?;
        for Seat { seat, state } in map.seats {
            if state == "free" {
                free.insert(seat);
            } else if state == "blocked" && !free.contains(&seat) {
                blocked.entry(seat).or_insert_with(|| showing.clone());
            }
        }
    }
    Ok(blocked)
}

/// Returns why staff blocked a seat, or `None` if it only waits to go on sale, as a returned seat does.
async fn staff_reason(
    api: &Api,
    opening: &OpeningId,
    showing: &str,
    seat: &SeatId,
) -> Result<Option<String>, CommandError> {
    let encoded = String::from_iter(seat.as_str().bytes().map(|byte| format!("%{byte:02X}")));
    let seat = api.read(opening, &format!("/showings/{showing}/seats/{encoded}")).await?;
    let is_by_staff =
        seat["history"].as_array().and_then(|steps| steps.last()).is_some_and(|step| step["by"].is_string());
    Ok(seat["reason"].as_str().filter(|_| is_by_staff).map(str::to_owned))
}
