//! Decides whether a row is applied. Each showing that has bookings, that staff have changed, or that would lose its
//! film's details needs its own answer.

use usher_events::prices::PriceBasis;
use usher_events::time::Timestamp;

use super::pricing::{Existing, Priced};
use super::staff_changes::StaffChange;
use super::{Comparison, Placed, changed_fields, is_same_film, is_same_film_in_any_format, with_row};
use crate::cause::Cause;
use crate::files::{ImportError, MappingCandidate, MappingField};
use crate::schedule::marks::{Mark, minute};
use crate::schedule::options::StaffChanges;
use crate::schedule::times::wall_clock;
use crate::schedule::{Change, ScheduleLine, ScheduledShowing, SoldShowings};

/// The showing that would result from applying one row of the schedule file.
struct Proposal {
    showing: ScheduledShowing,
    /// The fields that differ from the existing showing's.
    fields: Vec<&'static str>,
    priced: Result<Priced, ImportError>,
}

impl Comparison<'_> {
    /// Returns what the import does with `row`. Adds a question if the user has yet to decide that.
    pub(super) fn line(
        &mut self,
        row: &Placed<'_>,
        old: Option<&ScheduledShowing>,
        now: Timestamp,
    ) -> ScheduleLine {
        let Some(old) = old else { return self.new_line(row, now) };
        let proposal = self.propose(old, row);
        let affects_buyers = row.starts_at > now && self.affects_buyers(old, row);
        let differs = !proposal.fields.is_empty() || proposal.priced.is_err();
        let staff_change = if differs && row.starts_at > now && !old.cancelled {
            self.staff_change(old, &proposal.showing, row)
        } else {
            StaffChange::None
        };

        let lost_details =
            lost_film_details(old, &proposal.showing).filter(|_| row.starts_at > now && !old.cancelled);
        let is_proposed = affects_buyers || staff_change != StaffChange::None || lost_details.is_some();
        let proposed = is_proposed.then(|| Box::new(proposal.showing.clone()));
        let skipped = |change| ScheduleLine::new(row.entry.line, change, old.clone());

        let is_kept = self.is_kept(old);
        let is_accepted = self.is_accepted(old);
        let for_sold = self.options.sold_showings.filter(|_| affects_buyers);
        let is_sold_unanswered = affects_buyers && !is_accepted && !is_kept && for_sold.is_none();
        let keeps_staff_change = staff_change != StaffChange::None && !self.is_restored(old);
        let is_answered = is_kept || self.options.staff_changes.is_some();

        let line = if old.cancelled && !is_accepted {
            skipped(Change::Cancelled)
        } else if row.starts_at <= now {
            skipped(Change::Past)
        } else if keeps_staff_change && (staff_change == StaffChange::Stands || is_answered) {
            self.edited_line(old, row)
        } else if is_kept || (for_sold == Some(SoldShowings::Keep) && !is_accepted) {
            skipped(if affects_buyers { Change::Sold } else { Change::Skipped })
        } else {
            if is_sold_unanswered {
                self.errors.push(self.sold_question(old, &proposal.showing, row));
            }
            if let Some(lost) = lost_details.filter(|_| !is_accepted) {
                self.errors.push(self.film_question(old, &lost, row));
            }
            if keeps_staff_change {
                self.errors.push(self.staff_question(old, &proposal, row));
                skipped(Change::Edited)
            } else {
                self.applied_line(proposal, Some(old), row)
            }
        };
        ScheduleLine { proposed, ..line }
    }

    fn new_line(&mut self, row: &Placed<'_>, now: Timestamp) -> ScheduleLine {
        let showing = self.new_showing(row);
        if row.starts_at <= now {
            return ScheduleLine::new(row.entry.line, Change::Past, showing);
        }
        if self.is_kept(&showing) {
            return ScheduleLine::new(row.entry.line, Change::Skipped, showing);
        }

        let mut showing = with_row(showing, row);
        let priced = self.apply_prices(&mut showing, None, row);
        self.applied_line(Proposal { showing, fields: Vec::new(), priced }, None, row)
    }

    fn propose(&self, old: &ScheduledShowing, row: &Placed<'_>) -> Proposal {
        let mut showing = with_row(old.clone(), row);
        let is_elsewhere = self.is_elsewhere(old, row);
        if is_elsewhere {
            showing.plan.clone_from(&row.location.plan);
            showing.venue = row.venue();
        }

        let is_restored = self.is_restored(old);
        let existing = Existing {
            showing: old,
            stays: !is_elsewhere
                && (is_same_film(old, row.entry) || is_same_film_in_any_format(old, row.entry)),
            band_amounts: self.mark_of(old).filter(|_| !is_restored).map(|mark| mark.band_amounts),
        };
        let priced = self.apply_prices(&mut showing, Some(existing), row);

        // A row with the same amounts is no reason to make an event follow the next rise.
        let is_own = old.price_basis == Some(PriceBasis::Own) && !self.programme.draft;
        if is_own && old.prices == showing.prices && priced.is_ok() && !is_restored {
            showing.price_basis = Some(PriceBasis::Own);
        }
        Proposal { fields: changed_fields(old, &showing, self.programme.draft), showing, priced }
    }

    fn applied_line(
        &mut self,
        Proposal { showing, fields, priced }: Proposal,
        old: Option<&ScheduledShowing>,
        row: &Placed<'_>,
    ) -> ScheduleLine {
        let priced = priced.map_err(|error| self.report_once(error, row.entry));
        let is_valid = priced.is_ok();
        let Priced { keeps_own_prices, band_amounts, concern } = priced.unwrap_or_default();
        let change = match old {
            None => Change::New,
            Some(_) if fields.is_empty() => Change::Unchanged,
            Some(_) => Change::Changed,
        };
        let mut line =
            ScheduleLine { fields, keeps_own_prices, ..ScheduleLine::new(row.entry.line, change, showing) };

        if line.sets_prices() && is_valid {
            self.check_priced(&line.showing, row);
            concern.into_iter().for_each(|concern| self.warnings.add(concern, &line.showing));
        }

        // A file that changes nothing sends nothing, so a template does not replace the marks of the week's file.
        if change != Change::Unchanged {
            let before = old.and_then(|old| self.mark_of(old));
            let keeps_event = before.is_some_and(|it| it.is_one_off) && !line.sets_prices();
            line.set_mark(Mark {
                row: row.mark,
                showing: self.showing_digest(&line.showing),
                band_amounts: band_amounts.or(before.map(|it| it.band_amounts)).unwrap_or_default(),
                is_one_off: self.is_one_off || keeps_event,
            });
        }
        line
    }

    fn edited_line(&self, old: &ScheduledShowing, row: &Placed<'_>) -> ScheduleLine {
        let (showing, mark) = self.with_staff_changes(old, row);
        let fields = Vec::from_iter((showing.prices != old.prices).then_some("prices"));
        let change = if fields.is_empty() { Change::Edited } else { Change::Changed };

        let mut line = ScheduleLine { fields, ..ScheduleLine::new(row.entry.line, change, showing) };
        if self.mark_of(old) != Some(mark) {
            line.set_mark(mark);
        }
        line
    }

    /// Returns whether `row` changes the film, the start or the hall of a showing with booked or held seats.
    fn affects_buyers(&self, old: &ScheduledShowing, row: &Placed<'_>) -> bool {
        self.programme.sold_seats(old) > 0
            && !old.cancelled
            && (minute(old.starts_at) != minute(row.starts_at)
                || !is_same_film(old, row.entry)
                || self.is_elsewhere(old, row))
    }

    pub(super) fn is_kept(&self, showing: &ScheduledShowing) -> bool {
        self.options.keep_showings.contains(&showing.showing)
    }

    fn is_accepted(&self, showing: &ScheduledShowing) -> bool {
        !self.is_kept(showing) && self.options.change_showings.contains(&showing.showing)
    }

    /// Returns whether the user wants the showing as the file says, whatever staff have changed.
    fn is_restored(&self, showing: &ScheduledShowing) -> bool {
        self.is_accepted(showing)
            || (self.options.staff_changes == Some(StaffChanges::Overwrite) && !self.is_kept(showing))
    }

    fn sold_question(&self, old: &ScheduledShowing, new: &ScheduledShowing, row: &Placed<'_>) -> ImportError {
        let seats = self.programme.sold_seats(old);
        let bookings = self.programme.bookings.get(&old.showing).map_or("unknown".to_owned(), u64::to_string);
        let error = ImportError::new(
            Cause::SoldShowing,
            &[&self.name(old, row), &start(old, row), &seats, &new.title, &start(new, row), &bookings],
        );
        question(error, old, "change it, and keep its bookings", row)
    }

    fn film_question(&self, old: &ScheduledShowing, lost: &str, row: &Placed<'_>) -> ImportError {
        let error = ImportError::new(
            Cause::LostFilmDetails,
            &[&self.name(old, row), &start(old, row), &row.entry.title, &lost],
        );
        question(error, old, "it is another film", row)
    }

    fn staff_question(&self, old: &ScheduledShowing, proposal: &Proposal, row: &Placed<'_>) -> ImportError {
        let new = &proposal.showing;
        let mut fields = proposal.fields.clone();
        if proposal.priced.is_err() {
            fields.retain(|field| *field != "price_basis");
            fields.push("prices");
        }

        let error = ImportError::new(
            Cause::StaffChanged,
            &[&self.name(old, row), &start(old, row), &new.title, &start(new, row), &fields.join(", ")],
        );
        question(error, old, "change it as the row says", row)
    }

    fn name(&self, old: &ScheduledShowing, row: &Placed<'_>) -> String {
        let moved_to = self.places.hall(old).filter(|_| self.is_elsewhere(old, row));
        let hall = moved_to.map_or(row.entry.hall.as_str(), |hall| hall.shown_name());
        Vec::from_iter([old.title.as_str()].into_iter().chain(self.places.venue(old)).chain([hall]))
            .join(" · ")
    }

    /// Reports answers about showings that do not exist, because a mistyped `--keep` would not protect its showing.
    pub(super) fn check_answered_ids(&mut self) {
        // A row with an error has no id yet.
        if self.errors.is_empty() {
            let ids = self.options.keep_showings.iter().chain(&self.options.change_showings);
            let unknown = ids.filter(|id| !self.ids.contains(*id));
            self.errors.extend(unknown.map(|id| ImportError::new(Cause::UnknownShowing, &[id])));
        }
    }
}

/// Lists the details that `old` has and `new` lacks. Only the user knows whether a new title corrects a typo, which must
/// keep them, or is another film.
fn lost_film_details(old: &ScheduledShowing, new: &ScheduledShowing) -> Option<String> {
    let details = [
        ("film code", &old.film_code, &new.film_code),
        ("age rating", &old.age_rating, &new.age_rating),
        ("distributor", &old.distributor, &new.distributor),
    ];
    let lost =
        Vec::from_iter(details.into_iter().filter_map(|(name, before, after)| match (before, after) {
            (Some(value), None) => Some(format!("{name} `{value}`")),
            _ => None,
        }));
    (!lost.is_empty()).then(|| lost.join(", "))
}

fn start(showing: &ScheduledShowing, row: &Placed<'_>) -> String {
    wall_clock(showing.starts_at, Some(&row.zone)).strftime("%F %R").to_string()
}

fn question(error: ImportError, old: &ScheduledShowing, change: &str, row: &Placed<'_>) -> ImportError {
    let answers = vec![
        MappingCandidate::new(MappingField::KeepShowings, &old.showing, "leave it as it is"),
        MappingCandidate::new(MappingField::ChangeShowings, &old.showing, change),
    ];
    error.with_candidates(answers).at_line(row.entry.line)
}
