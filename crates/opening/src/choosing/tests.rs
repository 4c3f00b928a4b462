//! Compares the seat search with an independent brute-force implementation.

use std::collections::BTreeSet;
use std::sync::Arc;

use proptest::collection::vec;
use proptest::prelude::*;
use usher_events::plan::{Plan, SeatKind};
use usher_testing::seed_count;

use super::geometry::MAX_DISTANCE;
use super::request::SeatPool;
use super::search::{Score, SeatSearch};
use super::{FreeSeats, Relaxation, SeatGeometry, SeatRule, SeatRules, Vacancy};

/// A seat of a random hall.
#[derive(Debug, Clone, Copy)]
struct SeatSpec {
    is_taken: bool,
    has_aisle_before: bool,
    is_prime_category: bool,
    kind: Option<SeatKind>,
}

#[derive(Debug, Clone)]
struct GeneratedHall {
    rows: Vec<Vec<SeatSpec>>,
    /// Each row's horizontal offset. The step size ensures that no seat is equally far from two seats of the
    /// next row.
    row_offsets: Vec<u8>,
    /// Whether the screen, and so the first row, is at the bottom of the drawing.
    is_screen_below: bool,
}

fn any_seat_spec() -> impl Strategy<Value = SeatSpec> {
    let kind = prop_oneof![
        12 => Just(None),
        1 => Just(Some(SeatKind::Wheelchair)),
        1 => Just(Some(SeatKind::Companion)),
        1 => Just(Some(SeatKind::RestrictedView)),
        1 => Just(Some(SeatKind::House)),
    ];
    (any::<bool>(), prop::bool::weighted(0.15), any::<bool>(), kind).prop_map(
        |(taken, aisle_before, prime, kind)| SeatSpec {
            is_taken: taken,
            has_aisle_before: aisle_before,
            is_prime_category: prime,
            kind,
        },
    )
}

fn any_small_hall() -> impl Strategy<Value = GeneratedHall> {
    // Generate both heavily fragmented halls and mostly empty ones.
    let rows = vec(vec(any_seat_spec(), 1..=5), 1..=3);
    (rows, vec(0u8..8, 3), any::<[bool; 2]>()).prop_map(|(mut rows, offsets, [early, screen_below])| {
        for seat in rows.iter_mut().flatten() {
            seat.is_taken &= !early || seat.is_prime_category;
        }
        GeneratedHall { rows, row_offsets: offsets, is_screen_below: screen_below }
    })
}

/// A generated seat with its row and coordinates.
struct PlacedSeat {
    row: usize,
    x: f64,
    y: f64,
    seat_spec: SeatSpec,
}

impl GeneratedHall {
    fn seats(&self) -> Vec<PlacedSeat> {
        let mut seen = Vec::new();
        for (row, sketches) in self.rows.iter().enumerate() {
            let mut x = f64::from(self.row_offsets[row]) * 4.0;
            for (i, sketch) in sketches.iter().enumerate() {
                x += if i == 0 { 0.0 } else { 25.0 }
                    + if sketch.has_aisle_before && i > 0 { 25.0 } else { 0.0 };
                let down = if self.is_screen_below { self.rows.len() - 1 - row } else { row };
                seen.push(PlacedSeat { row, x, y: down as f64 * 30.0, seat_spec: *sketch });
            }
        }
        seen
    }

    fn plan(&self) -> Plan {
        let mut kinds = serde_json::Map::new();
        let mut rows: Vec<Vec<serde_json::Value>> = vec![vec![]; self.rows.len()];
        for (i, seat) in self.seats().iter().enumerate() {
            let guid = format!("s{i}");
            if let Some(kind) = seat.seat_spec.kind {
                kinds.insert(guid.clone(), serde_json::to_value(kind).unwrap());
            }
            let category = if seat.seat_spec.is_prime_category { "Prime" } else { "Rest" };
            let position = serde_json::json!({"x": seat.x, "y": seat.y});
            rows[seat.row]
                .push(serde_json::json!({"seat_guid": guid, "position": position, "category": category}));
        }
        let rows: Vec<_> = rows.iter().map(|seats| serde_json::json!({"seats": seats})).collect();
        let plan = serde_json::json!({
            "seating": {"name": "", "categories": [{"name": "Prime"}, {"name": "Rest"}], "zones": [{"rows": rows}]},
            "details": {"kinds": kinds}
        });
        serde_json::from_value(plan).unwrap()
    }
}

fn is_free_ordinary(sketch: &SeatSpec) -> bool {
    let for_all = matches!(sketch.kind, None | Some(SeatKind::RestrictedView));
    !sketch.is_taken && for_all
}

fn seat_distance(a: &PlacedSeat, b: &PlacedSeat) -> f64 {
    (a.x - b.x).hypot(a.y - b.y)
}

/// The reference implementation, which scores every combination of free seats.
struct BruteForce {
    seats: Vec<PlacedSeat>,
    /// For each seat, whether the requester may choose it.
    selectable: Vec<bool>,
    median_gap: f64,
    focal_distances: Vec<u32>,
}

impl BruteForce {
    fn new(hall: &GeneratedHall) -> Self {
        let seats = hall.seats();
        let pairs = seats.windows(2).filter(|pair| pair[0].row == pair[1].row);
        let mut gaps: Vec<f64> = pairs.map(|pair| seat_distance(&pair[0], &pair[1])).collect();
        gaps.sort_by(f64::total_cmp);
        let usual_gap = if gaps.is_empty() { 0.0 } else { gaps[(gaps.len() - 1) / 2] };
        let max = |of: fn(&PlacedSeat) -> f64| seats.iter().map(of).fold(f64::MIN, f64::max);
        let min = |of: fn(&PlacedSeat) -> f64| seats.iter().map(of).fold(f64::MAX, f64::min);
        let (front, back) = (seats[0].y, seats[seats.len() - 1].y);
        let (x, y) = ((min(|s| s.x) + max(|s| s.x)) / 2.0, front + (back - front) * 2.0 / 3.0);
        let from_focal: Vec<f64> =
            seats.iter().map(|s| ((s.x - x) * (s.x - x) + (s.y - y) * (s.y - y)).sqrt()).collect();
        let farthest = from_focal.iter().copied().fold(f64::MIN_POSITIVE, f64::max);
        let far = |(seat, far): (&PlacedSeat, &f64)| match seat.seat_spec.kind {
            Some(SeatKind::RestrictedView) => 10_000,
            _ => (far / farthest * 10_000.0).round() as u32,
        };
        let far = seats.iter().zip(&from_focal).map(far).collect();
        let open = seats.iter().map(|seat| is_free_ordinary(&seat.seat_spec)).collect();
        Self { seats, selectable: open, median_gap: usual_gap, focal_distances: far }
    }

    /// Makes the free special seats of some kinds selectable, if `rules` let anybody hold them.
    fn open_special_seats(&mut self, rules: SeatRules, is_opened: impl Fn(SeatKind) -> bool) {
        for seat in 0..self.seats.len() {
            let SeatSpec { is_taken, kind, .. } = self.seats[seat].seat_spec;
            let is_allowed = expected_violations(self, rules, &[seat], false).is_empty();
            if !is_taken && !self.selectable[seat] && is_allowed && kind.is_some_and(&is_opened) {
                self.selectable[seat] = true;
                self.focal_distances[seat] = 10_000;
            }
        }
    }

    fn are_neighbours(&self, a: usize, b: usize) -> bool {
        let (a, b) = (a.min(b), a.max(b));
        let (left, right) = (&self.seats[a], &self.seats[b]);
        a + 1 == b && left.row == right.row && seat_distance(left, right) <= 1.5 * self.median_gap
    }

    /// Whether `back` is the seat behind `front`.
    fn is_behind(&self, front: usize, back: usize) -> bool {
        let seats = &self.seats;
        let in_next = |of: usize| (0..seats.len()).filter(move |s| seats[*s].row == seats[of].row + 1);
        let to_nearest =
            |of: usize| in_next(of).map(|s| seat_distance(&seats[of], &seats[s])).fold(f64::MAX, f64::min);
        let same_row = (0..seats.len()).filter(|s| seats[*s].row == seats[front].row);
        let rows_apart = same_row.map(to_nearest).fold(f64::MAX, f64::min);
        let nearest = to_nearest(front);
        in_next(front).find(|s| seat_distance(&seats[front], &seats[*s]) == nearest) == Some(back)
            && nearest <= 1.25 * rows_apart
    }

    fn score(&self, chosen: &[usize]) -> Option<Score> {
        let mut parts: Vec<Vec<usize>> = Vec::new();
        for seat in chosen {
            match parts.last_mut() {
                Some(part) if self.are_neighbours(*part.last().unwrap(), *seat) => part.push(*seat),
                _ => parts.push(vec![*seat]),
            }
        }
        let singles = (0..self.seats.len()).filter(|s| self.is_left_isolated(*s, chosen)).count() as u32;
        let alone = parts.iter().filter(|part| part.len() == 1).count() as u32;
        let far = chosen.iter().map(|seat| self.focal_distances[*seat]).sum();
        match parts.as_slice() {
            [_] if singles == 0 => Some(Score {
                relaxation: Relaxation::Nothing,
                lone_guest_count: 0,
                isolated_seats: singles,
                distance: far,
            }),
            [_] => Some(Score {
                relaxation: Relaxation::Single,
                lone_guest_count: 0,
                isolated_seats: singles,
                distance: far,
            }),
            [front, back] if front.iter().any(|f| back.iter().any(|b| self.is_behind(*f, *b))) => {
                Some(Score {
                    relaxation: Relaxation::Split,
                    lone_guest_count: alone,
                    isolated_seats: singles,
                    distance: far,
                })
            }
            _ => None,
        }
    }

    fn is_left_isolated(&self, seat: usize, chosen: &[usize]) -> bool {
        let is_left = |s: usize| self.selectable[s] && !chosen.contains(&s);
        let beside: Vec<usize> = (0..self.seats.len()).filter(|s| self.are_neighbours(seat, *s)).collect();
        is_left(seat) && beside.iter().any(|s| chosen.contains(s)) && !beside.iter().any(|s| is_left(*s))
    }

    /// The best score among all combinations of `count` seats.
    fn best_score(&self, count: usize, prime: bool, relax: Relaxation) -> Option<Score> {
        self.best_score_where(count, prime, relax, |_| true)
    }

    /// The best score among the seat combinations that the predicate `may` accepts.
    fn best_score_where(
        &self,
        count: usize,
        prime: bool,
        relax: Relaxation,
        may: impl Fn(&[usize]) -> bool,
    ) -> Option<Score> {
        let wanted =
            |s: &usize| self.selectable[*s] && (!prime || self.seats[*s].seat_spec.is_prime_category);
        let candidates: Vec<usize> = (0..self.seats.len()).filter(wanted).collect();
        combinations(&candidates, count)
            .iter()
            .filter(|chosen| may(chosen))
            .filter_map(|chosen| self.score(chosen))
            .filter(|score| score.relaxation <= relax)
            .min()
    }
}

/// All combinations of `count` items, preserving order.
fn combinations(items: &[usize], count: usize) -> Vec<Vec<usize>> {
    match (count, items) {
        (0, _) => vec![vec![]],
        (_, []) => vec![],
        (_, [first, rest @ ..]) => {
            let with = combinations(rest, count - 1).into_iter().map(|set| [vec![*first], set].concat());
            with.chain(combinations(rest, count)).collect()
        }
    }
}

fn build_vacancy(floor: &SeatGeometry, hall: &BruteForce) -> Vacancy {
    let taken: Vec<u32> =
        (0..).zip(&hall.seats).filter(|(_, seat)| seat.seat_spec.is_taken).map(|(at, _)| at).collect();
    Vacancy::new(floor, &taken)
}

fn any_rules() -> impl Strategy<Value = SeatRules> {
    any::<[bool; 4]>().prop_map(|[no_single_seat, wheelchair_kept, companion_with_wheelchair, house_kept]| {
        SeatRules {
            no_single_seat,
            wheelchair_reserved: wheelchair_kept,
            companion_with_wheelchair,
            house_reserved: house_kept,
        }
    })
}

fn any_relaxation() -> impl Strategy<Value = Relaxation> {
    prop_oneof![1 => Just(Relaxation::Nothing), 1 => Just(Relaxation::Single), 2 => Just(Relaxation::Split)]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(seed_count(800, 4_000)))]

    #[test]
    fn best_seats_match_brute_force_and_use_special_seats_last(
        hall in any_small_hall(), count in 1usize..=4, prime in any::<bool>(), relax in any_relaxation(), rules in any_rules(),
    ) {
        let mut exhaustive = BruteForce::new(&hall);
        let floor = SeatGeometry::new(&hall.plan());
        let vacancy = build_vacancy(&floor, &exhaustive);
        let category = prime.then(|| floor.category_index("Prime").unwrap());
        let seats = FreeSeats { geometry: &floor, rules, vacancy: &vacancy, needs_wheelchair_space: false };
        let found = seats.best_choice(count, category.as_slice(), relax);
        let mut best = exhaustive.best_score(count, prime, relax);
        if best.is_none() {
            exhaustive.open_special_seats(rules, |kind| kind != SeatKind::Wheelchair);
            best = exhaustive.best_score(count, prime, relax);
        }
        if exhaustive.best_score(count, prime, Relaxation::Split).is_none() {
            exhaustive.open_special_seats(rules, |_| true);
            best = exhaustive.best_score(count, prime, relax);
        }
        prop_assert_eq!(found.as_ref().map(|choice| choice.score), best);
        if let Some(choice) = found {
            let seats: Vec<usize> = choice.seats.iter().map(|seat| *seat as usize).collect();
            prop_assert!(seats.iter().all(|seat| exhaustive.selectable[*seat]), "{:?}", seats);
            prop_assert_eq!(exhaustive.score(&seats), Some(choice.score), "{:?}", seats);
        }
    }
}

/// The companion seats of a wheelchair space: those connected to it by adjacent wheelchair or companion
/// seats.
fn companions_of(hall: &BruteForce, place: usize) -> Vec<usize> {
    let kind = |s: usize| hall.seats[s].seat_spec.kind;
    let special = |s: usize| matches!(kind(s), Some(SeatKind::Wheelchair | SeatKind::Companion));
    let linked = |a: usize, b: usize| {
        let (a, b) = (a.min(b), a.max(b));
        (a..=b).all(special) && (a..b).all(|s| hall.are_neighbours(s, s + 1))
    };
    let all = 0..hall.seats.len();
    all.filter(|s| kind(*s) == Some(SeatKind::Companion) && linked(*s, place)).collect()
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(seed_count(800, 4_000)))]

    #[test]
    fn best_seats_with_a_wheelchair_space_match_brute_force(
        hall in any_small_hall(), count in 1usize..=4, prime in any::<bool>(), relax in any_relaxation(),
    ) {
        let floor = SeatGeometry::new(&hall.plan());
        let vacancy = build_vacancy(&floor, &BruteForce::new(&hall));
        let category = prime.then(|| floor.category_index("Prime").unwrap());
        let rules = SeatRules::default();
        let seats = FreeSeats { geometry: &floor, rules, vacancy: &vacancy, needs_wheelchair_space: true };
        let found = seats.best_choice(count, category.as_slice(), relax);
        let mut best = None;
        for place in floor.wheelchair_places() {
            let mut exhaustive = BruteForce::new(&hall);
            if exhaustive.seats[place].seat_spec.is_taken {
                continue;
            }
            for s in companions_of(&exhaustive, place).into_iter().chain([place]) {
                exhaustive.selectable[s] = !exhaustive.seats[s].seat_spec.is_taken;
            }
            let score = exhaustive.best_score_where(count, prime, relax, |chosen| chosen.contains(&place));
            best = best.into_iter().chain(score).min();
        }
        prop_assert_eq!(found.as_ref().map(|choice| choice.score), best);
        if let Some(choice) = found {
            let places = choice.seats.iter().filter(|seat| floor.is_wheelchair_place(**seat as usize));
            prop_assert_eq!((choice.seats.len(), places.count()), (count, 1), "{:?}", choice);
        }
    }
}

/// Reference implementation of the seat rules. Returns the seats in `chosen` that the requester may not hold.
fn expected_violations(
    hall: &BruteForce,
    rules: SeatRules,
    chosen: &[usize],
    wheelchair: bool,
) -> Vec<(u32, SeatRule)> {
    let kind = |s: usize| hall.seats[s].seat_spec.kind;
    let special = |s: usize| matches!(kind(s), Some(SeatKind::Wheelchair | SeatKind::Companion));
    // Whether two seats are connected by adjacent wheelchair or companion seats.
    let linked = |a: usize, b: usize| {
        let (a, b) = (a.min(b), a.max(b));
        (a..=b).all(special) && (a..b).all(|s| hall.are_neighbours(s, s + 1))
    };
    let its_places = |companion: usize| -> Vec<usize> {
        let all = 0..hall.seats.len();
        all.filter(|s| kind(*s) == Some(SeatKind::Wheelchair) && linked(companion, *s)).collect()
    };
    let mut broken = Vec::new();
    for seat in chosen {
        if kind(*seat) == Some(SeatKind::Wheelchair) && rules.wheelchair_reserved && !wheelchair {
            broken.push((*seat as u32, SeatRule::WheelchairKept));
        }
        if kind(*seat) == Some(SeatKind::Companion) && rules.companion_with_wheelchair {
            let places = its_places(*seat);
            if !places.is_empty() && !places.iter().any(|place| chosen.contains(place)) {
                broken.push((*seat as u32, SeatRule::CompanionWithWheelchair));
            }
        }
        if kind(*seat) == Some(SeatKind::House) && rules.house_reserved {
            broken.push((*seat as u32, SeatRule::HouseKept));
        }
    }
    broken
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(seed_count(400, 2_000)))]

    #[test]
    fn seat_rules_match_the_reference_implementation(
        hall in any_small_hall(), picks in vec(any::<prop::sample::Index>(), 1..=4), rules in any_rules(), wheelchair in any::<bool>(),
    ) {
        let exhaustive = BruteForce::new(&hall);
        let floor = SeatGeometry::new(&hall.plan());
        let mut chosen: Vec<usize> = picks.iter().map(|pick| pick.index(exhaustive.seats.len())).collect();
        chosen.sort_unstable();
        chosen.dedup();
        let seats: Vec<u32> = chosen.iter().map(|seat| *seat as u32).collect();
        prop_assert_eq!(
            rules.violations(&floor, &Vacancy::new(&floor, &[]), &seats, wheelchair),
            expected_violations(&exhaustive, rules, &chosen, wheelchair)
        );

        let free: Vec<usize> =
            chosen.iter().copied().filter(|seat| !exhaustive.seats[*seat].seat_spec.is_taken).collect();
        let prime: Vec<bool> = free.iter().map(|seat| exhaustive.seats[*seat].seat_spec.is_prime_category).collect();
        let category = match prime.as_slice() {
            [] => return Ok(()),
            all if all.iter().all(|prime| *prime) => Some("Prime"),
            all if all.iter().all(|prime| !prime) => Some("Rest"),
            _ => None,
        };
        let seats: Vec<u32> = free.iter().map(|seat| *seat as u32).collect();
        prop_assert_eq!(floor.common_category(&seats), category.map(|name| floor.category_index(name).unwrap()));
        let is_free = |seat: usize| is_free_ordinary(&exhaustive.seats[seat].seat_spec);
        let all = 0..exhaustive.seats.len();
        let candidates: Vec<usize> = all
            .clone()
            .filter(|s| is_free(*s))
            .filter(|s| category.is_none_or(|name| (name == "Prime") == exhaustive.seats[*s].seat_spec.is_prime_category))
            .collect();
        let clean = |set: &Vec<usize>| {
            exhaustive.score(set).is_some_and(|score| score.relaxation == Relaxation::Nothing)
        };
        let another = combinations(&candidates, free.len()).iter().any(clean);
        // The rule against isolated free seats ignores wheelchair, companion and house seats.
        let taken_now: Vec<usize> = free.iter().copied().filter(|seat| is_free(*seat)).collect();
        let left = all.filter(|s| exhaustive.is_left_isolated(*s, &taken_now)).map(|s| s as u32);
        let expected: Vec<u32> = if rules.no_single_seat && another { left.collect() } else { vec![] };
        let vacancy = build_vacancy(&floor, &exhaustive);
        let free = FreeSeats { geometry: &floor, rules, vacancy: &vacancy, needs_wheelchair_space: false };
        prop_assert_eq!(free.forbidden_single_seats(&seats), expected);
    }
}

/// Generates a hall that is too large for brute force.
fn any_large_hall() -> impl Strategy<Value = GeneratedHall> {
    let row = prop_oneof![20 => vec(any_seat_spec(), 1..=40), 1 => vec(any_seat_spec(), 257..=300)];
    let rows = vec(row, 1..=12);
    (rows, vec(0u8..8, 12), any::<bool>()).prop_map(|(rows, offsets, screen_below)| GeneratedHall {
        rows,
        row_offsets: offsets,
        is_screen_below: screen_below,
    })
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(seed_count(100, 500)))]

    #[test]
    fn pruned_search_finds_the_same_seats_as_a_full_scan(
        hall in any_large_hall(), count in 1usize..=12, prime in any::<bool>(), relax in any_relaxation(), rules in any_rules(),
    ) {
        let floor = SeatGeometry::new(&hall.plan());
        let vacancy = build_vacancy(&floor, &BruteForce::new(&hall));
        let category = prime.then(|| floor.category_index("Prime").unwrap());
        let free = FreeSeats { geometry: &floor, rules, vacancy: &vacancy, needs_wheelchair_space: false };
        let far = |seat| if floor.is_ordinary(seat) { floor.far()[seat] } else { MAX_DISTANCE };
        let whole = |pool, relax| {
            let is_free = |seat| free.is_in_pool(pool, seat);
            SeatSearch::over_range(&floor, 0..floor.len(), category.as_slice(), far, is_free).best_choice(count, relax)
        };
        let fits_elsewhere = whole(SeatPool::AllButWheelchairSpaces, Relaxation::Split).is_some();
        let widest = if fits_elsewhere { SeatPool::AllButWheelchairSpaces } else { SeatPool::All };
        let expected = |relax| whole(SeatPool::Ordinary, relax).or_else(|| whole(widest, relax));
        prop_assert_eq!(free.best_choice(count, category.as_slice(), relax), expected(relax));
        prop_assert_eq!(free.required_relaxation(count, category.as_slice()), expected(Relaxation::Split).map(|choice| choice.relaxation()));
    }

    #[test]
    fn incremental_vacancy_updates_match_a_rebuild(
        hall in any_large_hall(), changes in vec((vec(any::<prop::sample::Index>(), 1..=4), any::<bool>()), 1..=8),
    ) {
        let floor = SeatGeometry::new(&hall.plan());
        let mut taken = BTreeSet::new();
        let mut vacancy = Arc::new(Vacancy::new(&floor, &[]));
        for (picks, free) in changes {
            let seats: Vec<u32> = picks.iter().map(|pick| pick.index(floor.len()) as u32).collect();
            let before = (Arc::clone(&vacancy), Vacancy::clone(&vacancy));
            Vacancy::set_free(&mut vacancy, &floor, &seats, free);
            for seat in seats {
                if free { taken.remove(&seat) } else { taken.insert(seat) };
            }
            let taken: Vec<u32> = taken.iter().copied().collect();
            prop_assert_eq!(&*vacancy, &Vacancy::new(&floor, &taken));
            prop_assert_eq!(&*before.0, &before.1, "an update must not change an earlier shared copy");
        }
    }
}
