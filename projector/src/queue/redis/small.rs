//! Small changes: many events in one script.

use std::collections::BTreeMap;
use std::mem;

use ::redis::AsyncCommands;
use futures::StreamExt;
use futures::stream::FuturesOrdered;
use usher_events::ids::OpeningId;
use usher_log::record::Offset;

use super::super::QueueStep;
use super::encode::{FLOW_WINDOW_MS, Group, Joins};
use super::{Applied, Keys, RedisQueues, away, broken, poison};
use crate::store::{Located, StoreError};

/// What the script of joins answers when it cannot tell what they change.
const MIXED: &str = "MIXED";

/// How many groups are under way at once: while the server works on one, the
/// next one is put together and sent.
const GROUPS_AT_ONCE: usize = 2;

/// Takes the next group off the events; none before a large step or the end.
fn next_group<'a>(events: &mut &[&'a Located]) -> Result<Option<Group<'a>>, StoreError> {
    let mut group: Option<Group<'a>> = None;
    while let Some((located, rest)) = events.split_first() {
        match QueueStep::of(located) {
            Some(step @ QueueStep::Small { .. }) => {
                let group = match &mut group {
                    Some(group) if group.is_full() => break,
                    Some(group) => {
                        group.events.push(located);
                        group
                    }
                    none => none.insert(Group::of(located)),
                };
                group.add(step).map_err(|error| poison(located, error))?;
            }
            Some(_) => break,
            None => {}
        }
        *events = rest;
    }
    Ok(group)
}

/// Takes a large step off the events, if they begin with one.
fn next_large<'a>(events: &mut &[&'a Located]) -> Option<(&'a Located, QueueStep)> {
    let (located, rest) = events.split_first()?;
    *events = rest;
    Some((located, QueueStep::of(located)?))
}

impl RedisQueues {
    /// Applies those events that are not before `position`.
    pub(super) async fn apply_from(
        &self,
        opening: &OpeningId,
        events: &[&Located],
        mut position: Offset,
    ) -> Result<Applied, StoreError> {
        let first = events.partition_point(|located| located.offset < position);
        let mut rest = &events[first..];
        let mut follows = position;
        let mut under_way = FuturesOrdered::new();
        loop {
            while under_way.len() < GROUPS_AT_ONCE
                && let Some(group) = next_group(&mut rest)?
            {
                let end = group.end();
                under_way.push_back(self.apply_group(opening, group, mem::replace(&mut follows, end)));
            }
            match under_way.next().await.transpose()? {
                Some(Applied::Through(through)) => {
                    position = through;
                    continue;
                }
                // It may have been sent before the one that it follows was applied.
                Some(Applied::Stored(stored)) => return Ok(Applied::Stored(stored.max(position))),
                None => {}
            }
            let Some((located, step)) = next_large(&mut rest) else { return Ok(Applied::Through(position)) };
            match self.apply_large(opening, located, step, position).await? {
                Applied::Through(through) => (position, follows) = (through, through),
                stored @ Applied::Stored(_) => return Ok(stored),
            }
        }
    }

    /// Applies a group; when something in it is poison, one event after the
    /// other up to that one.
    async fn apply_group(
        &self,
        opening: &OpeningId,
        group: Group<'_>,
        follows: Offset,
    ) -> Result<Applied, StoreError> {
        match self.run_step(opening, &group, follows).await {
            Err(StoreError::Poison { .. }) if group.events.len() > 1 => {
                let mut position = follows;
                for located in &group.events {
                    let mut single = Group::of(located);
                    let step = QueueStep::of(located).ok_or_else(|| broken("invalid step"))?;
                    single.add(step).map_err(|error| poison(located, error))?;
                    match self.run_step(opening, &single, position).await? {
                        Applied::Through(through) => position = through,
                        stored @ Applied::Stored(_) => return Ok(stored),
                    }
                }
                Ok(Applied::Through(position))
            }
            other => other,
        }
    }

    /// Runs the step's script.
    pub(super) async fn run_step(
        &self,
        opening: &OpeningId,
        group: &Group<'_>,
        follows: Offset,
    ) -> Result<Applied, StoreError> {
        let (Some(first), Some(last)) = (group.events.first(), group.events.last()) else {
            return Ok(Applied::Through(follows));
        };
        if group.begins {
            // Beside the step, as it is not the opening's own key; twice is once.
            let added = self.connection.clone().sadd(self.openings_key(), opening.as_str()).await;
            let () = added.map_err(away)?;
        }
        let (keys, after) = (self.keys(opening), last.after());
        let checkpoint = serde_json::to_string(&after).map_err(broken)?;
        if let Some(joins) = group.joins() {
            let answer =
                self.run_joins(&keys, follows, after.position, &checkpoint, &joins, &group.inflow).await?;
            if answer != MIXED {
                return Applied::of(&answer, first, after.position);
            }
        }
        let mut invocation = self.scripts.step.prepare_invoke();
        invocation.key(keys.status).key(keys.tickets).key(keys.absent);
        invocation.key(keys.lobby).key(keys.lobby_states).key(keys.numbers);
        invocation.key(keys.moved_from).key(keys.moved_to).key(keys.inflow).key(keys.outflow).key(keys.halls);
        invocation.arg(follows).arg(after.position).arg(checkpoint).arg(u8::from(group.begins));
        invocation.arg(&group.packed[..]);
        for argument in &group.arguments {
            invocation.arg(argument);
        }
        for (bucket, count) in &group.inflow {
            invocation.arg("J").arg(*bucket).arg(*count).arg(FLOW_WINDOW_MS);
        }
        let answer: String = invocation.invoke_async(&mut self.connection.clone()).await.map_err(away)?;
        Applied::of(&answer, first, after.position)
    }

    /// Runs the script of a step that is joins and nothing else.
    async fn run_joins(
        &self,
        keys: &Keys,
        follows: Offset,
        position: Offset,
        checkpoint: &str,
        joins: &Joins,
        inflow: &BTreeMap<i64, u32>,
    ) -> Result<String, StoreError> {
        let mut invocation = self.scripts.join.prepare_invoke();
        invocation.key(&keys.status).key(&keys.tickets).key(&keys.lobby).key(&keys.inflow);
        invocation.arg(follows).arg(position).arg(checkpoint).arg(&joins.tickets[..]).arg(&joins.entries[..]);
        invocation.arg(FLOW_WINDOW_MS);
        for (bucket, count) in inflow {
            invocation.arg(*bucket).arg(*count);
        }
        invocation.invoke_async(&mut self.connection.clone()).await.map_err(away)
    }
}
