//! Stops and acts of a projection in memory.

use serde::{Deserialize, Serialize};

use crate::store::{Checkpoint, Halt, MAX_LISTED_OPERATOR_ACTIONS, OperatorAction, Skip, StoreError};

/// One projection's stop and what operators did about earlier ones.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct HaltState {
    /// Gone when the process ends: the next one meets the record again, and may
    /// understand it.
    #[serde(skip)]
    pub(crate) stop: Option<Halt>,
    acts: Vec<OperatorAction>,
}

impl HaltState {
    pub(crate) fn resume(
        &mut self,
        checkpoint: &mut Checkpoint,
        skip: Option<&Skip>,
        act: &OperatorAction,
    ) -> Result<(), StoreError> {
        let halted_at_offset = self.stop.as_ref().is_some_and(|stop| stop.offset == act.offset);
        if !halted_at_offset || skip.is_some_and(|skip| skip.follows.position != checkpoint.position) {
            return Err(StoreError::Refused);
        }
        self.stop = None;
        *checkpoint = skip.map_or(*checkpoint, |skip| skip.to);
        self.acts.push(act.clone());
        Ok(())
    }

    /// The newest acts, newest first.
    pub(crate) fn acts(&self) -> Vec<OperatorAction> {
        self.acts.iter().rev().take(MAX_LISTED_OPERATOR_ACTIONS).cloned().collect()
    }
}
