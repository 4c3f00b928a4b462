//! Former names of public items, kept so that dependent code still compiles.

#[deprecated(note = "renamed to `cors`")]
pub mod origins {
    #[deprecated(note = "renamed to `Cors`")]
    pub type Origins = crate::cors::Cors;
    #[deprecated(note = "renamed to `InvalidOrigin`")]
    pub type NoOrigin = crate::cors::InvalidOrigin;
}

#[deprecated(note = "renamed to `openapi`")]
pub mod description {
    pub use crate::openapi::{Common, Said, complete, operations};

    #[cfg(feature = "check")]
    pub mod check {
        pub use crate::openapi::check::{Answered, Route};

        #[deprecated(note = "renamed to `ApiSpec`")]
        pub type Description = crate::openapi::check::ApiSpec;
    }
}

#[deprecated(note = "renamed to `ConnectionLimit`")]
pub type Room = crate::server::ConnectionLimit;

#[deprecated(note = "renamed to `QueuePosition`")]
pub type Place<'a> = crate::receipt::QueuePosition<'a>;
