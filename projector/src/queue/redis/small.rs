//! Applies queue changes other than the lobby close and the draw, many events per script call.

use std::collections::BTreeMap;
use std::mem;

use ::redis::{AsyncCommands, RedisError};
use futures::StreamExt;
use futures::stream::FuturesOrdered;
use usher_events::ids::OpeningId;
use usher_log::Partition;
use usher_log::record::Offset;

use super::super::QueueChange;
use super::encode::{ChangeGroup, PackedJoins, RATE_RETENTION_MS};
use super::{ApplyOutcome, OpeningKeys, RedisQueues, poison_error, store_error, unexpected_response};
use crate::store::{PositionedEvent, StoreError};

/// The join script's response when it cannot apply the joins, so that the general script must.
const JOIN_SCRIPT_FALLBACK_RESPONSE: &str = "MIXED";

/// The response of `step.lua` when it has recorded departures from an archived opening, but not updated the counts.
const UNSETTLED_RESPONSE: &str = "UNSETTLED";

/// The number of concurrent script calls per opening: the next is sent while Redis runs the current one.
const MAX_GROUPS_IN_FLIGHT: usize = 2;

/// Takes as many `events` from the front as one script call can apply; `None` if there are none, or the first
/// is a lobby close or draw.
fn next_group<'a>(events: &mut &[&'a PositionedEvent]) -> Result<Option<ChangeGroup<'a>>, StoreError> {
    let mut group: Option<ChangeGroup<'a>> = None;
    while let Some((located, rest)) = events.split_first() {
        match QueueChange::from_event(located) {
            Some(step @ QueueChange::Small { .. }) => {
                let group = match &mut group {
                    Some(group) if group.is_full() => break,
                    Some(group) => {
                        group.events.push(located);
                        group
                    }
                    none => none.insert(ChangeGroup::starting_with(located)),
                };
                group.add_change(step).map_err(|error| poison_error(located, error))?;
            }
            Some(_) => break,
            None => {}
        }
        *events = rest;
    }
    Ok(group)
}

/// Takes the lobby close or draw from the front of `events`, if there is one.
fn next_lobby_close_or_draw<'a>(
    events: &mut &[&'a PositionedEvent],
) -> Option<(&'a PositionedEvent, QueueChange)> {
    let (located, rest) = events.split_first()?;
    *events = rest;
    Some((located, QueueChange::from_event(located)?))
}

impl RedisQueues {
    /// Applies the events at or after `position`.
    pub(super) async fn apply_from(
        &self,
        partition: Partition,
        opening: &OpeningId,
        events: &[&PositionedEvent],
        mut position: Offset,
    ) -> Result<ApplyOutcome, StoreError> {
        let first = events.partition_point(|located| located.offset < position);
        let mut rest = &events[first..];
        let mut follows = position;
        let mut in_flight = FuturesOrdered::new();

        loop {
            while in_flight.len() < MAX_GROUPS_IN_FLIGHT
                && let Some(group) = next_group(&mut rest)?
            {
                let end = group.end_position();
                in_flight.push_back(self.apply_group(opening, group, mem::replace(&mut follows, end)));
            }

            match in_flight.next().await.transpose()? {
                Some(ApplyOutcome::Applied(new_position)) => {
                    position = new_position;
                    continue;
                }
                // A script call may have overtaken its predecessor, so report the furthest known position.
                Some(ApplyOutcome::PositionMismatch(stored)) => {
                    return Ok(ApplyOutcome::PositionMismatch(stored.max(position)));
                }
                None => {}
            }

            let Some((located, step)) = next_lobby_close_or_draw(&mut rest) else {
                return Ok(ApplyOutcome::Applied(position));
            };
            match self.apply_lobby_close_or_draw(partition, opening, located, step, position).await? {
                ApplyOutcome::Applied(new_position) => (position, follows) = (new_position, new_position),
                stored @ ApplyOutcome::PositionMismatch(_) => return Ok(stored),
            }
        }
    }

    /// Applies a group of events. If one cannot be applied, applies them one at a time up to that one.
    async fn apply_group(
        &self,
        opening: &OpeningId,
        group: ChangeGroup<'_>,
        follows: Offset,
    ) -> Result<ApplyOutcome, StoreError> {
        match self.run_change_script(opening, &group, follows).await {
            Err(StoreError::Poison { .. }) if group.events.len() > 1 => {
                let mut position = follows;
                for located in &group.events {
                    let mut single = ChangeGroup::starting_with(located);
                    let step = QueueChange::from_event(located)
                        .ok_or_else(|| unexpected_response("invalid step"))?;
                    single.add_change(step).map_err(|error| poison_error(located, error))?;
                    match self.run_change_script(opening, &single, position).await? {
                        ApplyOutcome::Applied(new_position) => position = new_position,
                        stored @ ApplyOutcome::PositionMismatch(_) => return Ok(stored),
                    }
                }
                Ok(ApplyOutcome::Applied(position))
            }
            other => other,
        }
    }

    /// Runs the Lua script that applies a group of events to an opening's queue view.
    pub(super) async fn run_change_script(
        &self,
        opening: &OpeningId,
        group: &ChangeGroup<'_>,
        follows: Offset,
    ) -> Result<ApplyOutcome, StoreError> {
        let (Some(first), Some(last)) = (group.events.first(), group.events.last()) else {
            return Ok(ApplyOutcome::Applied(follows));
        };

        if group.creates_opening {
            // The set of openings is in another hash slot, so it is updated outside the script. Adding is
            // idempotent.
            let added = self.connection.clone().sadd(self.openings_key(), opening.as_str()).await;
            let () = added.map_err(store_error)?;
        }

        let keys = self.keys(opening);
        let after = last.checkpoint_after();
        let checkpoint = serde_json::to_string(&after).map_err(unexpected_response)?;
        if let Some(joins) = group.packed_joins() {
            let response = self
                .run_join_script(&keys, follows, after.position, &checkpoint, &joins, &group.joins_by_bucket)
                .await
                .map_err(|error| script_error(first, error))?;
            if response != JOIN_SCRIPT_FALLBACK_RESPONSE {
                return ApplyOutcome::from_response(&response, first, after.position);
            }
        }

        let mut invocation = self.scripts.apply_changes.prepare_invoke();
        invocation.key(&keys.status).key(&keys.tickets).key(&keys.absent_numbers);
        invocation.key(&keys.lobby).key(&keys.lobby_states).key(&keys.drawn_numbers);
        invocation.key(&keys.moved_from).key(&keys.moved_to);
        invocation.key(&keys.join_counts).key(&keys.admission_counts).key(&keys.hall_changes);
        invocation.key(&keys.departure_keys()[..]);
        invocation.arg(follows).arg(after.position).arg(checkpoint).arg(u8::from(group.creates_opening));
        invocation.arg(&group.packed_ticket_changes[..]);
        for argument in &group.status_arguments {
            invocation.arg(argument);
        }
        for (bucket, count) in &group.joins_by_bucket {
            invocation.arg("J").arg(*bucket).arg(*count).arg(RATE_RETENTION_MS);
        }

        let response: String = invocation
            .invoke_async(&mut self.connection.clone())
            .await
            .map_err(|error| script_error(first, error))?;
        if response == UNSETTLED_RESPONSE {
            self.try_to_settle_departures(opening).await;
            return Ok(ApplyOutcome::Applied(after.position));
        }
        ApplyOutcome::from_response(&response, first, after.position)
    }

    /// Runs the faster script for a group that contains only joins.
    async fn run_join_script(
        &self,
        keys: &OpeningKeys,
        follows: Offset,
        position: Offset,
        checkpoint: &str,
        joins: &PackedJoins,
        inflow: &BTreeMap<i64, u32>,
    ) -> Result<String, RedisError> {
        let mut invocation = self.scripts.apply_joins.prepare_invoke();
        invocation.key(&keys.status).key(&keys.tickets).key(&keys.lobby).key(&keys.join_counts);
        invocation.arg(follows).arg(position).arg(checkpoint).arg(&joins.tickets[..]).arg(&joins.entries[..]);
        invocation.arg(RATE_RETENTION_MS);
        for (bucket, count) in inflow {
            invocation.arg(*bucket).arg(*count);
        }
        invocation.invoke_async(&mut self.connection.clone()).await
    }
}

/// A script that fails on its arguments or on the stored values would fail on every retry too.
fn script_error(located: &PositionedEvent, error: RedisError) -> StoreError {
    let is_lua_error = error.detail().is_some_and(|detail| detail.starts_with("user_script:"));
    if is_lua_error || error.code() == Some("WRONGTYPE") {
        return poison_error(located, format_args!("Redis: {error}"));
    }
    store_error(error)
}
