//! Who may write, and which records count: the two sides of one protocol.
//!
//! A *tenure* is one writer's time at a partition: what Raft calls a term, and
//! Kafka a leader epoch. It begins with a takeover. The writer's side ([`Reign`])
//! says what is confirmed, the reader's ([`Cursor`]) what is valid; neither does
//! I/O or knows a clock.

mod reader;
mod writer;

pub use crate::deprecated::tenure::*;
pub use reader::{Cursor, CursorRules, FencingToken, Verdict, tenure_id};
pub use writer::{Progress, TenureState, WriterRules};
