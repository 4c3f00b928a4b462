//! What `usher serve` prints once it is ready: where to find it, and how to sign in.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};

use usher_backup::inventory::{OPERATOR_HASH_FILE, OPERATOR_KEY_FILE};
use usher_events::ids::OpeningId;

/// Where the operator gets the key for the console.
#[derive(Debug, Clone, Copy)]
pub(crate) enum KeySource {
    /// The key is in the settings.
    Settings,
    /// This process generated and printed the key.
    ThisStart,
    /// The generated key is in a file in the data directory.
    File,
    /// An earlier process generated the key, and only its hash is left.
    FirstStart,
}

/// Writes the instructions for the person who started `serve`.
#[derive(Debug, Clone)]
pub(crate) struct Welcome {
    address: SocketAddr,
    data_dir: PathBuf,
    key_source: KeySource,
}

impl Welcome {
    pub(crate) fn new(mut address: SocketAddr, data_dir: &Path, key_source: KeySource) -> Self {
        if address.ip().is_unspecified() {
            address.set_ip(Ipv4Addr::LOCALHOST.into());
        }
        // Print absolute paths, because another terminal has a different working directory and none of the
        // settings.
        let data_dir = std::path::absolute(data_dir).unwrap_or_else(|_| data_dir.to_owned());
        Self { address, data_dir, key_source }
    }

    /// The instructions without a demo.
    pub(crate) fn for_server(&self) -> String {
        let address = self.address;
        let key_hint = self.key_hint();
        format!(
            "\nusher is running.\n\n  \
             Console   http://{address}/console\n  \
             Visitors  http://{address}/\n  \
             API       http://{address}/docs\n\n\
             {key_hint}\n\n"
        )
    }

    /// The instructions for the demo's `opening`.
    pub(crate) fn for_demo(&self, opening: &OpeningId) -> String {
        let address = self.address;
        let key_hint = self.key_hint();
        let program = shell_quote(&std::env::current_exe().unwrap_or_else(|_| "usher".into()));
        let data = shell_quote(&self.data_dir);
        format!(
            "\nThe demo is running. Everyone in it but you is simulated.\n\n  \
             Buy a ticket  http://{address}/openings/{opening}\n  \
             Console       http://{address}/console\n  \
             API           http://{address}/docs\n\n\
             Then verify the draw and every sale, in another terminal:\n\n  \
             {program} audit check --log {data} --opening {opening}\n\n\
             {key_hint}\nCtrl-C stops the demo.\n\n"
        )
    }

    fn key_hint(&self) -> String {
        match self.key_source {
            KeySource::Settings => {
                "Sign in to the console with the operator key from your settings.".to_owned()
            }
            KeySource::ThisStart => "Sign in to the console with the operator key printed above.".to_owned(),
            KeySource::File => format!(
                "Sign in to the console with the operator key in {}. Keep the key elsewhere, and delete that file.",
                shell_quote(&self.data_dir.join(OPERATOR_KEY_FILE))
            ),
            KeySource::FirstStart => format!(
                "The console's key was generated on the first start. For a new one, delete {} and restart.",
                shell_quote(&self.data_dir.join(OPERATOR_HASH_FILE))
            ),
        }
    }
}

/// Quotes a path as a single shell word.
fn shell_quote(path: &Path) -> String {
    let text = path.display().to_string();
    let is_plain = text.chars().all(|letter| letter.is_alphanumeric() || "/._-".contains(letter));
    if is_plain { text } else { format!("'{}'", text.replace('\'', r"'\''")) }
}
