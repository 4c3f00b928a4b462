//! Schedules and flags may call a renamed venue or hall by either name.

use serde_json::json;

use super::{Chain, NATIONAL, NEXT_WEEK, Row, daily, evening, film, table};
use crate::support::machine;

fn renamed(row: Row) -> Row {
    Row { venue: "Jeju Harbour", hall: "Dolby", ..row }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_new_names_mean_the_same_hall_in_every_command() {
    let _permit = machine::light_permit().await;
    let chain = Chain::with_first_week().await;
    chain.break_seat("jeju-w1", "A2").await;
    let names = json!([{"venue": "Jeju", "name": "Jeju Harbour"}, {"venue": "Jeju", "hall": "Hall 1", "name": "Dolby"}]);
    chain.state("jeju-w1", json!({"names": names})).await;

    let rows = Vec::from_iter(daily(1..=7).into_iter().map(renamed).chain([film(8)]));
    let output = chain.amend("jeju-w1", &rows, "").unwrap();
    assert!(output.contains("1 new, 0 changed, 7 unchanged"), "{output}");
    assert!(output.contains("Paper Moons · Jeju Harbour · Dolby"), "{output}");

    let overlap = chain.publish("jeju-w2", &[renamed(film(8))], NEXT_WEEK).await.unwrap_err();
    assert!(overlap.contains("of the opening `jeju-w1`"), "{overlap}");

    let new_layout =
        format!("{NEXT_WEEK} --hall 'Jeju Harbour/Dolby=hall.csv' --prices prices.csv --bands-only");
    for (opening, row, command) in [
        ("jeju-w2", film(9), NEXT_WEEK),
        ("jeju-w3", film(16), &new_layout),
        ("national", evening(6), NATIONAL),
    ] {
        let output = chain.publish(opening, &[renamed(row)], command).await.unwrap();
        assert!(output.contains("Jeju Harbour · Dolby, A2: broken"), "{output}");

        // `row` has the ids.
        assert_eq!(chain.blocked(opening, row).await, ["A2"], "{opening}");
    }

    let from_file = "publish --hall 'Jeju Harbour/Dolby=hall.csv' --prices prices.csv --new-standard";
    chain.publish("concert", &[renamed(evening(7))], from_file).await.unwrap();
    assert_eq!(chain.price("concert", evening(7)).await, 14_000);

    chain.write("prices.csv", &table(15_000));
    let rise = "usher schedule reprice --url $URL --opening jeju-w1 --hall 'Jeju Harbour/Dolby' \
                --prices prices.csv --leave-opening '*' --apply";
    chain.run("jeju-w1", rise).unwrap();
    assert_eq!(chain.price("jeju-w1", film(8)).await, 15_000);
}
