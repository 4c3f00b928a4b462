//! Implements the `cqrs-es` `Aggregate` trait, so that an opening works with that framework's `TestFramework`
//! and event stores. The writer calls [`Opening::decide`] and [`Opening::fold`] directly instead, because it
//! decides the next command while the previous event is still being appended.

use std::sync::Arc;

use cqrs_es::event_sink::EventSink;
use cqrs_es::{Aggregate, DomainEvent};
use serde::{Deserialize, Deserializer, Serialize, de};
use serde_json::{Map, Value};
use usher_events::event::Event;

use super::{Decision, EventEnvelope, Opening, Refusal, Request};

/// Deserializes an event whose fields are in any order. `cqrs-es` passes events as JSON values, which sort their
/// fields, while [`Event`] reads only text that begins with its type and version.
pub(crate) fn deserialize_event<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Arc<Event>, D::Error> {
    #[derive(Serialize, Deserialize)]
    struct OrderedFields {
        r#type: String,
        v: u32,
        #[serde(flatten)]
        rest: Map<String, Value>,
    }

    // Binary formats store the event as its original JSON text, so its fields are already in order.
    if !deserializer.is_human_readable() {
        return Arc::deserialize(deserializer);
    }
    let text = serde_json::to_vec(&OrderedFields::deserialize(deserializer)?).map_err(de::Error::custom)?;
    serde_json::from_slice(&text).map_err(de::Error::custom)
}

impl DomainEvent for EventEnvelope {
    fn event_type(&self) -> String {
        self.event.kind().to_owned()
    }

    fn event_version(&self) -> String {
        self.event.version().to_string()
    }
}

impl Aggregate for Opening {
    const TYPE: &'static str = "opening";
    type Command = Request;
    type Event = EventEnvelope;
    type Error = Refusal;
    type Services = ();

    async fn handle(&mut self, request: Request, (): &(), sink: &EventSink<Self>) -> Result<(), Refusal> {
        if let Decision::Accepted(event) = self.decide(&request)? {
            let envelope =
                EventEnvelope::new(request.id, request.digest, event.into(), &request.actor.header());
            sink.write(envelope, self).await;
        }
        Ok(())
    }

    /// # Panics
    /// If the event does not apply. The trait cannot return an error, and deciding on without the
    /// event could sell a seat twice. [`Opening::fold`] returns the error instead.
    #[allow(clippy::panic, reason = "the trait method cannot return an error")]
    fn apply(&mut self, fact: EventEnvelope) {
        if let Err(error) = self.fold(&fact) {
            panic!("cannot apply {}: {error}", fact.event.kind());
        }
    }
}
