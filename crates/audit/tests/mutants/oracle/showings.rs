//! Derives the commands behind the events that change showings or inherit facts.

use usher_events::event::{NewSeats, ShowingsChanged};
use usher_events::halls::{HallFacts, ShownName};
use usher_events::plan::Showing;
use usher_events::time::Timestamp;
use usher_opening::{Command, HallFindings, ShowingBatch, ShowingChange, ShowingPatch};

use super::Oracle;

fn patch_to(showing: Showing) -> ShowingPatch {
    ShowingPatch {
        title: Some(showing.title),
        titles: Some(showing.titles),
        starts_at: Some(showing.starts_at),
        start_offset_s: 0,
        time_zone: Some(showing.time_zone),
        cancelled: Some(showing.cancelled),
        plan: Some(showing.plan),
        ends_at: Some(showing.ends_at),
        venue: Some(showing.venue),
        region: Some(showing.region),
        external_id: Some(showing.external_id),
        prices: Some(showing.prices),
        shares_hall: Some(showing.shares_hall),
        sale_ended: Some(showing.sale_ended),
        film_code: Some(showing.film_code),
        age_rating: Some(showing.age_rating),
        distributor: Some(showing.distributor),
        price_basis: showing.price_basis,
        import_mark: showing.import_mark,
    }
}

pub(super) fn change_command(showing: Showing) -> Command {
    Command::ChangeShowing {
        showing: showing.showing.clone(),
        patch: patch_to(showing),
        only_if_unsold: false,
    }
}

/// Returns every command that could have caused `event`. The event does not say whether a showing whose seats were
/// reset was changed or added again, so there is one command for each combination.
pub(super) fn batch_commands(event: &ShowingsChanged) -> Vec<Command> {
    let command = |added_again: u32| {
        let mut batch = ShowingBatch::default();
        for (nth, showing) in event.showings.iter().cloned().enumerate() {
            let seats = event.seats.get(&showing.showing);
            if seats == Some(&NewSeats::Added)
                || seats == Some(&NewSeats::Fresh) && added_again >> nth & 1 == 1
            {
                batch.add.push(showing);
            } else {
                let id = showing.showing.clone();
                batch.change.push(ShowingChange {
                    showing: id,
                    patch: patch_to(showing),
                    only_if_unsold: false,
                });
            }
        }
        Command::ChangeShowings(Box::new(batch))
    };
    (0..1 << event.showings.len()).map(command).collect()
}

impl Oracle {
    /// The writer's commands if other openings have just stated `facts`.
    pub(super) fn inherit_commands(&self, facts: &HallFacts) -> impl Iterator<Item = Command> + use<> {
        let seats = HallFacts {
            out_of_service: facts.out_of_service.clone(),
            in_service: facts.in_service.iter().filter(|fact| !fact.unblock_plan).cloned().collect(),
            ..HallFacts::default()
        };
        self.inherit_command(&facts.names)
            .into_iter()
            .chain([Command::InheritSeats { facts: Box::new(seats) }])
    }

    /// The writer's command if other openings have just stated `names`.
    pub(crate) fn inherit_command(&self, names: &[ShownName]) -> Option<Command> {
        let mut found = HallFindings::default();
        names.iter().for_each(|name| found.names.set(name, Timestamp::MAX));
        self.opening.names_to_inherit(&found)
    }
}
