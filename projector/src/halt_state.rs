//! The halt state and operator actions of an in-memory projection.

use serde::{Deserialize, Serialize};

use crate::store::{Checkpoint, Halt, MAX_LISTED_OPERATOR_ACTIONS, OperatorAction, Skip, StoreError};

/// One projection's current halt, and operators' actions on earlier halts.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct HaltState {
    /// The current halt. It is not persisted, so that the next process retries the failed record.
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

    /// Returns the most recent operator actions, newest first.
    pub(crate) fn acts(&self) -> Vec<OperatorAction> {
        self.acts.iter().rev().take(MAX_LISTED_OPERATOR_ACTIONS).cloned().collect()
    }
}
