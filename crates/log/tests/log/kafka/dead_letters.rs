//! Tests of writing and listing dead letters.

use usher_log::kafka::{DeadLetter, DeadLetters, KafkaConfig};

use super::test_topics::{TestTopics, record};
use super::topics::topic_with_settings;

fn sample_dead_letter(offset: u64) -> DeadLetter {
    DeadLetter {
        projection: "bookings".to_owned(),
        partition: 3,
        offset,
        reason: format!("the value is no known event: version {offset}"),
        record: record(77, offset + 1),
    }
}

#[tokio::test]
async fn a_dead_letter_stores_the_record_its_origin_and_the_reason() {
    let topics = TestTopics::new(1).await;
    let letters = DeadLetters::new(topics.config.clone()).unwrap();
    assert_eq!(letters.append(&sample_dead_letter(5)).await, Ok(0));
    let listed = letters.list(10).await.unwrap();
    assert_eq!(listed.len(), 1);
    let (offset, _, stored) = &listed[0];
    assert_eq!((offset, stored), (&0, &sample_dead_letter(5)));
}

#[tokio::test]
async fn the_newest_dead_letters_are_listed_oldest_first() {
    let topics = TestTopics::new(1).await;
    let letters = DeadLetters::new(topics.config.clone()).unwrap();
    for offset in 0..5 {
        letters.append(&sample_dead_letter(offset)).await.unwrap();
    }
    let listed = letters.list(2).await.unwrap();
    let offsets: Vec<_> = listed.iter().map(|(_, _, stored)| stored.offset).collect();
    assert_eq!(offsets, [3, 4]);
}

#[tokio::test]
async fn listing_an_empty_dead_letter_topic_returns_nothing() {
    let topics = TestTopics::new(1).await;
    let letters = DeadLetters::new(topics.config.clone()).unwrap();
    assert_eq!(letters.list(10).await.unwrap(), []);
}

#[tokio::test]
async fn an_overlong_dead_letter_reason_is_truncated() {
    let topics = TestTopics::new(1).await;
    let letters = DeadLetters::new(topics.config.clone()).unwrap();
    letters.append(&DeadLetter { reason: "ü".repeat(1_000_000), ..sample_dead_letter(0) }).await.unwrap();
    let stored = letters.list(1).await.unwrap().remove(0).2;
    assert_eq!(stored.reason, "ü".repeat(2_048));
}

#[tokio::test]
async fn a_record_too_large_for_the_dead_letter_topic_is_kept_truncated() {
    let small = topic_with_settings(&[("max.message.bytes", "100000")]).await;
    let config = KafkaConfig { dead_letter_topic: small.config.topic.clone(), ..small.config.clone() };
    let (letters, mut large) = (DeadLetters::new(config).unwrap(), sample_dead_letter(5));
    large.record.value = vec![b'x'; 200_000].into();
    letters.append(&large).await.unwrap();
    let stored = letters.list(1).await.unwrap().remove(0).2;
    assert_eq!((stored.offset, stored.record.value.len()), (5, 16 * 1024));
    assert!(stored.reason.ends_with("(value truncated from 200000 bytes)"), "{}", stored.reason);
}
