//! A national onsale in which every fan wants one cinema, and half of them want one of ten.

mod fans;
mod sale;

use usher_testing::seed_count;

use self::fans::{Crowd, Outcome};
use self::sale::Sale;

const SEED: u64 = 1;

/// Runs the sale with a share of fans who wait for their sold-out cinema. The trials run it at its real size, and other
/// runs with a tenth of the fans, seats and capacity.
fn onsale(waiting_share: f64) -> Outcome {
    let scale = seed_count(1, 10);
    let sale = Sale::open(120 * scale, 100 * scale);

    Crowd::join(sale, 5_000 * scale, waiting_share, SEED).run()
}

#[test]
#[allow(clippy::print_stdout, reason = "the trials report these figures")]
fn fans_who_wait_for_a_sold_out_cinema_neither_hold_up_other_towns_nor_lose_their_place() {
    let without = onsale(0.0);
    let with = onsale(0.6);
    println!("nobody waits: {without:?}\nfans wait: {with:?}");

    assert!(with.waiting_fans > with.fans / 5, "too few fans waited: {with:?}");
    assert!(with.served_after_waiting > 0, "no returned seat reached a waiting fan: {with:?}");
    assert!(with.other_towns_served_s * 10 <= without.other_towns_served_s * 11, "{with:?}, {without:?}");
    assert!(with.useless_calls <= with.waiting_fans, "{with:?}");
    assert!(with.places_lost * 100 < with.waiting_fans, "{with:?}");
}
