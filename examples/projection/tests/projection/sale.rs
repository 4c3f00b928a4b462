//! Writes the log that the tests replay. Unlike the tests, this uses unsupported items.

use std::path::PathBuf;
use std::sync::Arc;

use serde_json::json;
use tempfile::TempDir;
use usher_backup::logs::{LogStorage, RecordReader};
use usher_events::ids::{BookingId, PaymentReference};
use usher_events::metadata::Metadata;
use usher_log::Log;
use usher_log::copy::{Copier, Target};
use usher_log::embedded::{Appended, EmbeddedLog};
use usher_log::kafka::{KafkaLog, ensure_topics};
use usher_log::record::StoredRecord;
use usher_log::record::described::described_value;
use usher_opening::{Command, ExchangeRequest};
use usher_replay::{Config, Opening};
use usher_testing::simulated_sale::{ScriptedSale, opening, seats, staff};
use usher_testing::{stack_env, until};

pub(crate) const OPENING: &str = "lights";
const LOG_FILE: &str = "log.usher";

/// A data directory in which a visitor enters for 제주 and books two seats, for which staff then take cash.
pub(crate) struct Sale {
    pub(crate) log: Vec<StoredRecord>,
    /// The writer's state after the sale.
    pub(crate) opening: Opening,
    directory: TempDir,
}

impl Sale {
    pub(crate) fn new() -> Self {
        Self::write(Self::script().0)
    }

    /// The same sale, after which staff exchange the booking for one that keeps only A1.
    pub(crate) fn with_exchange() -> Self {
        let (mut sale, booking) = Self::script();
        let exchange = Box::new(ExchangeRequest {
            new_booking: BookingId(sale.id()),
            hold: None,
            keep: seats("A1"),
            ticket_types: Default::default(),
            paid: Default::default(),
            difference: None,
            payment_reference: PaymentReference::new("exchange").unwrap(),
        });

        sale.submit(staff(), Command::Exchange { opening: opening(), booking, exchange });
        Self::write(sale)
    }

    fn script() -> (ScriptedSale, BookingId) {
        let mut sale = ScriptedSale::new(json!({"payment": "none", "max_seats": 4}));
        let visitor = sale.join(1);
        sale.advance_to(10);
        sale.enter(visitor);
        add_metadata(&mut sale, ("venue", "제주"));
        let booking = sale.book_unpaid(visitor, "A1 A2");
        sale.pay_at_venue(booking, 22_000);
        add_metadata(&mut sale, ("method", "cash"));

        (sale, booking)
    }

    fn write(sale: ScriptedSale) -> Self {
        let directory = tempfile::tempdir().unwrap();
        let file = EmbeddedLog::open(&directory.path().join(LOG_FILE), 1).unwrap();
        file.restore(&[Appended { partition: 0, records: sale.log.clone() }]).unwrap();
        file.trim().unwrap();

        Self { log: sale.log, opening: sale.opening, directory }
    }

    pub(crate) fn directory(&self) -> &str {
        self.directory.path().to_str().unwrap()
    }

    pub(crate) fn event_count(&self) -> usize {
        self.log.iter().filter(|stored| stored.record.key.is_some()).count()
    }

    /// Copies the log to a new topic, and returns a settings file that names it.
    pub(crate) async fn copy_to_kafka(&self) -> PathBuf {
        let (brokers, topic) =
            (stack_env("USHER_KAFKA__BROKERS"), format!("replay-{}", uuid::Uuid::new_v4()));
        let settings = self.directory.path().join("usher.toml");
        let text = format!("[kafka]\nbrokers = \"{brokers}\"\ntopic = \"{topic}\"\n[log]\npartitions = 1");
        std::fs::write(&settings, text).unwrap();

        let kafka =
            usher_runtime::connect::kafka(&Config::load_without_environment(&settings).unwrap()).unwrap();
        ensure_topics(&kafka).await.unwrap();
        let target = Arc::new(KafkaLog::new(kafka).unwrap());
        until("the topic's leader", async || target.end(0).await.ok()).await;

        let file = LogStorage::File(self.directory.path().join(LOG_FILE), None);
        let mut source = RecordReader::new(&file, []).unwrap();
        Copier::new(Target::Log(target), &[0]).await.unwrap().copy(source.source()).await.unwrap();
        settings
    }
}

/// Adds a member to the metadata of the latest record.
fn add_metadata(sale: &mut ScriptedSale, member: (&str, &str)) {
    let record = &mut sale.log.last_mut().unwrap().record;
    record.value = described_value(record.event().unwrap(), &Metadata::from_members([member])).unwrap();
    sale.rechain();
}
