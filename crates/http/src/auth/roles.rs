//! The roles of API keys and their permissions.

use serde::{Deserialize, Serialize};

/// An API key's role.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
#[schema(as = Role)]
pub enum KeyKind {
    /// Manages openings, and has all permissions of the other staff roles.
    Operator,
    /// A shop: confirms and cancels bookings.
    Merchant,
    /// Looks up, books and moves bookings, releases seats and marks refunds as paid.
    BoxOffice,
    /// Reads door lists, and checks guests in.
    Door,
    /// Has read-only access to what operators see.
    Reader,
    /// A kiosk or a server that sells without a queue ticket, and manages its own sales.
    Channel,
}

/// A subset of a role's permissions, to which a key can be restricted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Scope {
    /// Allows reading private data.
    Read,
    /// Allows sending commands.
    Write,
}

/// A staff permission.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, utoipa::ToSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Right {
    /// Permission to read statistics, lists, histories and reports.
    See,
    /// Permission to read bookings and check-ins.
    Guests,
    /// Permission to hold, block and release seats, to make, move and cancel bookings, to record payments, and to
    /// mark refunds as paid.
    Sell,
    /// Permission to check guests in, and to record their payments.
    CheckIn,
    /// Permission to create, update and run openings.
    Manage,
    /// Permission to list, create and revoke API keys.
    Keys,
}

impl KeyKind {
    /// The role's name in settings and responses.
    pub fn name(self) -> &'static str {
        match self {
            Self::Operator => "operator",
            Self::Merchant => "merchant",
            Self::BoxOffice => "box-office",
            Self::Door => "door",
            Self::Reader => "reader",
            Self::Channel => "channel",
        }
    }

    /// The role's staff permissions. Merchants and channels have none: their routes require the role, not a permission.
    pub(super) fn rights(self) -> &'static [Right] {
        use Right::{CheckIn, Guests, Keys, Manage, See, Sell};
        match self {
            Self::Operator => &[See, Guests, Sell, CheckIn, Manage, Keys],
            Self::BoxOffice => &[See, Guests, Sell],
            Self::Door => &[Guests, CheckIn],
            Self::Reader => &[See, Guests],
            Self::Merchant | Self::Channel => &[],
        }
    }
}

impl Right {
    pub(super) fn scope(self) -> Scope {
        match self {
            Self::See | Self::Guests => Scope::Read,
            Self::Sell | Self::CheckIn | Self::Manage | Self::Keys => Scope::Write,
        }
    }

    /// The error message for a caller who lacks this permission.
    pub(super) fn denial_message(self) -> &'static str {
        match self {
            Self::See => "an operator, box-office or reader key is required",
            Self::Guests => "a staff or merchant key is required",
            Self::Sell => "an operator or box-office key is required",
            Self::CheckIn => "an operator or door key is required",
            Self::Manage => "an operator key is required",
            Self::Keys => "an operator key without prefixes or scopes is required",
        }
    }
}
