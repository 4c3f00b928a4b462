//! The checks of a draw, as pure functions of its published data.

use super::published::{Bytes32, Draw, InclusionProof, Proof};
use super::quicknet::{self, BeaconError};
use super::tree::{merkle_tree_hash, root_of_path, sha256};

/// The result of one check of a draw.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CheckResult {
    /// A description of what was checked.
    pub what: String,
    /// Why the check failed, or `None` if it passed.
    pub fault: Option<String>,
}

/// Why a check of a published draw fails.
#[derive(Debug, Clone, thiserror::Error)]
enum DrawError {
    #[error("the draw is not held yet")]
    DrawNotHeld,
    #[error("the lobby is not closed yet")]
    LobbyOpen,
    #[error("it is not published")]
    NotPublished,
    #[error("without the beacon's value there is no order")]
    NoBeaconValue,
    #[error(transparent)]
    Beacon(#[from] BeaconError),
    #[error("{0} bytes are not a list of 32-byte tickets")]
    InvalidCohortLength(usize),
    #[error("{0} does not come before {1}")]
    UnsortedCohort(Bytes32, Bytes32),
    #[error("{published_count} were counted, the cohort has {found}")]
    CountMismatch { published_count: usize, found: usize },
    #[error("published: {published}, computed: {computed}")]
    HashMismatch { published: Bytes32, computed: Bytes32 },
    #[error("{0}: the ticket is not at index {1}")]
    TicketNotAtIndex(&'static str, usize),
    #[error("{0}: invalid audit path for index {1}")]
    InvalidPath(&'static str, usize),
    #[error("{0}: {1}")]
    WrongRoot(&'static str, Box<Self>),
}

/// The published data of one draw.
pub struct PublishedDraw<'a> {
    /// The draw's published description: the response to `GET .../draw`.
    pub draw: &'a Draw,
    /// The tickets that took part in the draw, concatenated, 32 bytes each.
    pub cohort: &'a [u8],
    /// Inclusion proofs for any number of tickets.
    pub proofs: &'a [Proof],
}

/// Runs every check. A check that depends on the result of a failed one fails too.
pub fn run_checks(published: &PublishedDraw<'_>) -> Vec<CheckResult> {
    let mut checks = Vec::new();
    let mut record = |what: &str, outcome: Result<(), DrawError>| {
        checks
            .push(CheckResult { what: what.to_owned(), fault: outcome.err().map(|error| error.to_string()) });
    };

    let draw = published.draw;
    record("the seed opens the commitment", check_seed_commitment(draw));

    let mut randomness = None;
    if let Some(beacon) = &draw.beacon {
        record(
            "the beacon is named by a round and its true time",
            quicknet::check_round_time(beacon).map_err(DrawError::from),
        );
        let verified = quicknet::verify_randomness(beacon);
        randomness = verified.as_ref().ok().copied();
        record(
            "the beacon's value is the signed value of that round",
            verified.map(drop).map_err(DrawError::from),
        );
    }

    let tickets = parse_cohort(published.cohort);
    record(
        "the cohort is ascending, and names nobody twice",
        tickets.as_deref().map_err(DrawError::clone).and_then(check_ascending),
    );
    let tickets = tickets.unwrap_or_default();
    record("the cohort has as many tickets as were counted", check_count(draw, &tickets));
    record(
        "the cohort's root is that of its tickets",
        check_equal(draw.cohort_root, merkle_tree_hash(&tickets)),
    );

    let order = compute_order(draw, randomness, &tickets);
    let order_root = order.as_ref().map_err(DrawError::clone).map(|order| merkle_tree_hash(order));
    record(
        "the order's root is that of the tickets by SHA-256(seed, cohort root, beacon, ticket)",
        order_root.and_then(|computed| check_equal(draw.order_root, computed)),
    );

    let order = order.unwrap_or_default();
    for proof in published.proofs {
        record(&format!("the proofs of ticket {}", proof.ticket), check_proof(draw, &tickets, &order, proof));
    }
    checks
}

/// Checks that the draw still has every value of `saved`, an earlier copy of it. Fields that were empty in
/// the copy may have been filled since.
pub fn check_unchanged(name: &str, saved: &Draw, current: &Draw) -> CheckResult {
    let beacon = |draw: &Draw| {
        draw.beacon
            .as_ref()
            .map(|named| format!("round {} of {} at {}", named.round, named.source, named.round_at))
    };
    let text = |value: Option<Bytes32>| value.map(|value| value.to_string());
    let randomness = |draw: &Draw| draw.beacon.as_ref().and_then(|value| text(value.randomness));

    let fields = |draw: &Draw| {
        [
            ("seed_commitment", Some(draw.seed_commitment.to_string())),
            // Announcing no randomness beacon is also a commitment, so its absence is compared too.
            ("beacon", Some(beacon(draw).unwrap_or_else(|| "none".to_owned()))),
            ("cohort_root", text(draw.cohort_root)),
            ("count", draw.count.map(|count| count.to_string())),
            ("seed", text(draw.seed)),
            ("randomness", randomness(draw)),
            ("order_root", text(draw.order_root)),
        ]
    };

    let differs = fields(saved)
        .into_iter()
        .zip(fields(current))
        .find(|((_, saved_value), (_, current_value))| saved_value.is_some() && saved_value != current_value);
    let fault = differs.map(|((field, saved_value), (_, current_value))| {
        format!(
            "`{field}` was {}, and is {}",
            saved_value.unwrap_or_default(),
            current_value.as_deref().unwrap_or("gone")
        )
    });
    CheckResult { what: format!("{name} says the same"), fault }
}

fn check_seed_commitment(draw: &Draw) -> Result<(), DrawError> {
    let seed = draw.seed.ok_or(DrawError::DrawNotHeld)?;
    check_equal(Some(draw.seed_commitment), sha256(&[&seed.0]))
}

fn parse_cohort(cohort: &[u8]) -> Result<Vec<Bytes32>, DrawError> {
    let (tickets, rest) = cohort.as_chunks::<32>();
    match rest {
        [] => Ok(tickets.iter().map(|ticket| Bytes32(*ticket)).collect()),
        _ => Err(DrawError::InvalidCohortLength(cohort.len())),
    }
}

fn check_ascending(tickets: &[Bytes32]) -> Result<(), DrawError> {
    match tickets.windows(2).find(|pair| pair[0] >= pair[1]) {
        Some(pair) => Err(DrawError::UnsortedCohort(pair[0], pair[1])),
        None => Ok(()),
    }
}

fn check_count(draw: &Draw, tickets: &[Bytes32]) -> Result<(), DrawError> {
    match draw.count {
        Some(count) if count == tickets.len() => Ok(()),
        Some(count) => Err(DrawError::CountMismatch { published_count: count, found: tickets.len() }),
        None => Err(DrawError::LobbyOpen),
    }
}

/// Recomputes the drawn order from the seed, the Merkle root of the lobby's tickets, and the beacon's
/// randomness.
fn compute_order(
    draw: &Draw,
    randomness: Option<Bytes32>,
    tickets: &[Bytes32],
) -> Result<Vec<Bytes32>, DrawError> {
    let (Some(seed), Some(cohort_root)) = (draw.seed, draw.cohort_root) else {
        return Err(DrawError::DrawNotHeld);
    };
    let beacon: &[u8] = match (&draw.beacon, &randomness) {
        (None, _) => &[],
        (Some(_), Some(randomness)) => &randomness.0,
        (Some(_), None) => return Err(DrawError::NoBeaconValue),
    };
    let key = |ticket: &Bytes32| sha256(&[&seed.0, &cohort_root.0, beacon, &ticket.0]);
    let mut keyed: Vec<(Bytes32, Bytes32)> = tickets.iter().map(|ticket| (key(ticket), *ticket)).collect();
    keyed.sort_unstable();
    Ok(keyed.into_iter().map(|(_, ticket)| ticket).collect())
}

fn check_equal(published: Option<Bytes32>, computed: Bytes32) -> Result<(), DrawError> {
    match published {
        Some(published) if published == computed => Ok(()),
        Some(published) => Err(DrawError::HashMismatch { published, computed }),
        None => Err(DrawError::NotPublished),
    }
}

/// Checks a ticket's Merkle inclusion proofs for the lobby's ticket list and for the drawn order.
fn check_proof(draw: &Draw, tickets: &[Bytes32], order: &[Bytes32], proof: &Proof) -> Result<(), DrawError> {
    let drawn = proof.order.as_ref().ok_or(DrawError::DrawNotHeld)?;
    check_inclusion("cohort", draw.cohort_root, tickets, &proof.cohort, &proof.ticket)?;
    check_inclusion("order", draw.order_root, order, drawn, &proof.ticket)
}

fn check_inclusion(
    name: &'static str,
    root: Option<Bytes32>,
    leaves: &[Bytes32],
    inclusion: &InclusionProof,
    ticket: &Bytes32,
) -> Result<(), DrawError> {
    let InclusionProof { index, path } = inclusion;
    if leaves.get(*index) != Some(ticket) {
        return Err(DrawError::TicketNotAtIndex(name, *index));
    }
    let reached = root_of_path(ticket, *index, leaves.len(), path);
    let reached = reached.ok_or(DrawError::InvalidPath(name, *index))?;
    check_equal(root, reached).map_err(|error| DrawError::WrongRoot(name, Box::new(error)))
}
