//! The fencing protocol, which decides who may write and which records are valid.
//!
//! A *tenure* is one writer's period of ownership of a partition, like a Raft term or a Kafka leader epoch.
//! It begins with a takeover record. The writer's side ([`TenureState`]) tracks which records are confirmed,
//! and the reader's side ([`Cursor`]) decides which are valid. Neither does I/O or reads a clock.

mod reader;
mod writer;

pub use reader::{Cursor, CursorRules, FencingToken, Verdict, tenure_id};
pub use writer::{Progress, TenureState, WriterRules};
