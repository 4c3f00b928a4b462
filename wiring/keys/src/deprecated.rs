//! Former names of public items, kept so that dependent code still compiles.

pub(crate) mod root {
    #[deprecated(note = "renamed to `KeyAuditEntry`")]
    pub type Act = crate::KeyAuditEntry;
    #[deprecated(note = "renamed to `REGISTER_FILE`")]
    pub const FILE: &str = crate::REGISTER_FILE;
    #[deprecated(note = "renamed to `KeyRegister`")]
    pub type Register = crate::KeyRegister;
    #[deprecated(note = "renamed to `KeyRegisterError`")]
    pub use crate::KeyRegisterError as Unavailable;
    #[deprecated(note = "renamed to `LogWriterContext`")]
    pub type Writing = crate::LogWriterContext;
}

impl crate::KeyRegister {
    #[deprecated(note = "renamed to `verification_keys`")]
    pub fn verifying(
        &self,
        purpose: usher_events::event::KeyPurpose,
    ) -> Vec<usher_http::key_ring::PublicKey> {
        self.verification_keys(purpose)
    }
}

impl crate::Registrar {
    #[deprecated(note = "renamed to `poll_forever`")]
    pub async fn follow(self: std::sync::Arc<Self>, readiness: usher_http::server::Readiness) {
        self.poll_forever(readiness).await
    }
}
