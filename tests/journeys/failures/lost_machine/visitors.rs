//! One visitor at each stage of a purchase, with deadlines that are shorter than a takeover's grace period.

use reqwest::Method;
use serde_json::json;
use usher_testing::{ApiClient, ApiResponse, LONG_LOBBY_S, OPERATOR_KEY, Visitor};
use uuid::Uuid;

use crate::support::crowd::AcknowledgedCommand;

pub(super) const DEADLINE_S: u32 = 20;

#[derive(Debug, Clone, Copy, PartialEq, PartialOrd)]
enum Stage {
    Waiting,
    Admitted,
    Inside,
    Holding,
    Paying,
    Booked,
}

struct Buyer {
    visitor: Visitor,
    stage: Stage,
    seat: String,
    hold: Uuid,
    booking: Uuid,
}

impl Buyer {
    /// Takes the steps up to `target`. Each must succeed.
    async fn advance_to(&mut self, api: &ApiClient, target: Stage) {
        let Self { visitor, stage, seat, hold, booking } = &*self;
        let is_next = |step: Stage| *stage < step && step <= target;
        let check = |response: ApiResponse| assert!(response.status < 300, "from {stage:?}: {response:?}");
        if is_next(Stage::Inside) {
            check(visitor.enter(api).await);
        }
        if is_next(Stage::Holding) {
            check(visitor.hold(api, *hold, &[seat]).await);
        }
        if is_next(Stage::Paying) {
            let path = format!("/holds/{hold}/payments/{}", Uuid::new_v4());
            check(api.command(Method::PUT, &path, &visitor.secret, Some(json!({}))).await);
        }
        if is_next(Stage::Booked) {
            check(visitor.book(api, *booking, *hold).await);
            let path = format!("/tickets/{}/entry", visitor.ticket);
            // Leaving frees the place, unless the booking has ended the visit already.
            api.command(Method::DELETE, &path, &visitor.secret, None).await;
        }
        self.stage = target;
    }
}

pub(super) struct VisitorsAtEveryStage {
    sale: ApiClient,
    buyers: Vec<Buyer>,
    lobby: ApiClient,
    in_lobby: Visitor,
}

impl VisitorsAtEveryStage {
    /// Schedules the openings `sale` and `lobby` through `api`, and brings the visitors to their stages.
    pub(super) async fn arrive(api: &ApiClient, sale: &str, lobby: &str, deadline_s: u32) -> Self {
        let [sale, lobby] =
            [sale, lobby].map(|opening| ApiClient { opening: opening.to_owned(), ..api.clone() });
        lobby.schedule_in(LONG_LOBBY_S, 10, 1).await;
        // This visitor sends a single heartbeat, and must not be marked as away while the log is being compared.
        let changed = lobby.patch("/policy", OPERATOR_KEY, json!({"away_after_s": 86_400})).await;
        assert_eq!(changed.status, 200, "{changed:?}");
        let in_lobby = Visitor::new();
        in_lobby.join(&lobby).await;
        sale.schedule_in(0, 10, 4).await;
        let policy =
            json!({"enter_within_s": deadline_s, "stay_for_s": deadline_s, "hold_for_s": deadline_s});
        let changed = sale.patch("/policy", OPERATOR_KEY, policy).await;
        assert_eq!(changed.status, 200, "{changed:?}");
        let mut buyers = Vec::new();
        // The first four fill the seat window, so the last one waits.
        for stage in [Stage::Paying, Stage::Holding, Stage::Inside, Stage::Admitted, Stage::Waiting] {
            let (visitor, seat) = (Visitor::new(), format!("S{}", buyers.len()));
            visitor.join(&sale).await;
            let (hold, booking) = (Uuid::new_v4(), Uuid::new_v4());
            let mut buyer = Buyer { visitor, stage: Stage::Waiting, seat, hold, booking };
            buyer.advance_to(&sale, stage).await;
            buyers.push(buyer);
        }
        Self { sale, buyers, lobby, in_lobby }
    }

    /// Lets everybody book, and returns the acknowledged commands.
    pub(super) async fn finish(mut self) -> Vec<AcknowledgedCommand> {
        let buying = self.buyers.iter_mut().map(|buyer| buyer.advance_to(&self.sale, Stage::Booked));
        futures::future::join_all(buying).await;
        let path = format!("/tickets/{}/presence", self.in_lobby.ticket);
        let heartbeat = self.lobby.command(Method::POST, &path, &self.in_lobby.secret, None).await;
        assert_eq!(heartbeat.body["state"], "lobby", "{heartbeat:?}");
        let booked = |Buyer { booking, seat, .. }| AcknowledgedCommand::Booked { booking, seat };
        self.buyers.into_iter().map(booked).collect()
    }
}
