//! Checkpoints: the signed and published chain heads of all openings, which expose a log that is rewritten
//! later.
//!
//! Each head is a leaf of an append-only Merkle tree (RFC 6962). A checkpoint signs the tree's root, in the
//! format that transparency log witnesses accept (c2sp.org/tlog-checkpoint).

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::fs::{self, File, OpenOptions};
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use bytes::Bytes;
use ed25519_dalek::SigningKey;
use http_body_util::Full;
use hyper::{Method, Request, StatusCode};
use secrecy::{ExposeSecret, SecretString};
use signed_note::{Note, NoteError, StandardSigner, StandardVerifier, Verifier, VerifierList};
use tlog_tiles::{Checkpoint, Hash, HashReader, prove_tree, stored_hashes, tree_hash};
use usher_audit::published_heads::ChainHead;
use usher_events::ids::OpeningId;
use usher_outbound::fetch::Fetcher;
use usher_text::bounded_file::{MAX_FILE_BYTES, read_bounded, read_bounded_utf8};

use crate::witness_key::WitnessKey;

/// The file of all published hash chain heads, one per line. They are the Merkle tree's leaves.
const HEADS_FILE: &str = "heads.jsonl";
/// The file that holds the newest checkpoint.
const CHECKPOINT_FILE: &str = "checkpoint";
/// The file that keeps the last cosigned checkpoint when one without a cosignature replaces it.
const COSIGNED_FILE: &str = "checkpoint-cosigned";
/// The file of public keys that verify current and earlier checkpoints, one per line.
const KEYS_FILE: &str = "keys";

/// How long to wait for a witness's response.
const WITNESS_TIMEOUT: Duration = Duration::from_secs(10);
const MAX_WITNESS_RESPONSE_BYTES: usize = 64 * 1024;

/// An error in publishing or reading checkpoints.
#[derive(Debug, thiserror::Error)]
pub(super) enum CheckpointError {
    #[error("{0}: {1}")]
    File(PathBuf, std::io::Error),
    #[error("{0}, line {1}: not a published head: {2}")]
    InvalidHead(PathBuf, usize, serde_json::Error),
    #[error("{0}: {1}")]
    InvalidCheckpoint(PathBuf, String),
    #[error("{0} has no checkpoint: pass the directory that `usher audit watch --publish` writes")]
    NoCheckpoint(PathBuf),
    #[error("a checkpoint cannot be signed: {0}")]
    Signing(String),
    #[error("the witness at {0}: {1}")]
    Witness(String, String),
}

/// The stored hashes of an append-only Merkle tree.
#[derive(Debug, Default)]
struct MerkleTree {
    leaf_count: u64,
    hashes: Vec<Hash>,
}

impl HashReader for MerkleTree {
    fn read_hashes(&self, indexes: &[u64]) -> Result<Vec<Hash>, tlog_tiles::Error> {
        let hash = |at: &u64| self.hashes.get(usize::try_from(*at).ok()?).copied();
        let missing = || tlog_tiles::Error::InvalidInput("the tree has no such hash".into());
        indexes.iter().map(|at| hash(at).ok_or_else(missing)).collect()
    }
}

impl MerkleTree {
    fn add_leaf(&mut self, leaf: &str) -> Result<(), tlog_tiles::Error> {
        let hashes = stored_hashes(self.leaf_count, leaf.as_bytes(), self)?;
        self.hashes.extend(hashes);
        self.leaf_count += 1;
        Ok(())
    }
}

/// A checkpoint that the log's key signed, and that matches the published heads.
#[derive(Debug)]
pub(super) struct VerifiedCheckpoint {
    /// The name of the log that the checkpoint is for.
    pub(super) log_name: String,
    /// Number of published hash chain heads that the checkpoint covers.
    pub(super) head_count: usize,
    /// The names of the given witnesses that cosigned the checkpoint.
    pub(super) witnesses: Vec<String>,
    /// The signer names of signatures that could not be verified, because their keys were not given.
    pub(super) unverified_signers: Vec<String>,
}

/// The chain heads published in a directory, and their Merkle tree.
#[derive(Debug, Default)]
pub(super) struct PublishedTree {
    pub(super) heads: Vec<ChainHead>,
    tree: MerkleTree,
    /// The length of the heads file up to its last complete line.
    complete_lines_bytes: u64,
}

impl PublishedTree {
    /// Reads the hash chain heads published in `folder`. A missing file means that there are none.
    pub(super) fn read(folder: &Path) -> Result<Self, CheckpointError> {
        let file = folder.join(HEADS_FILE);
        let mut published = Self::default();
        let text = match fs::read_to_string(&file) {
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(published),
            text => text.map_err(|error| CheckpointError::File(file.clone(), error))?,
        };
        // Ignore an incomplete last line: a publisher that was killed while writing it had not signed it.
        for (at, line) in (1..).zip(text.split_inclusive('\n').filter(|line| line.ends_with('\n'))) {
            let leaf = line.trim_end();
            let head = serde_json::from_str(leaf)
                .map_err(|error| CheckpointError::InvalidHead(file.clone(), at, error))?;
            published.heads.push(head);
            published
                .tree
                .add_leaf(leaf)
                .map_err(|error| CheckpointError::InvalidCheckpoint(file.clone(), error.to_string()))?;
            published.complete_lines_bytes += line.len() as u64;
        }
        Ok(published)
    }

    fn verify(
        &self,
        file: &Path,
        keys: &str,
        witnesses: &[WitnessKey],
    ) -> Result<VerifiedCheckpoint, CheckpointError> {
        let text = read_bounded(file, MAX_FILE_BYTES)
            .map_err(|error| CheckpointError::File(file.to_owned(), error))?;
        self.verify_note(file, &text, keys, witnesses)
    }

    /// Verifies a checkpoint. Fails if it does not match these heads, if none of `keys` signed it, or if it
    /// has a forged signature of one of the `witnesses`.
    pub(super) fn verify_note(
        &self,
        file: &Path,
        text: &[u8],
        keys: &str,
        witnesses: &[WitnessKey],
    ) -> Result<VerifiedCheckpoint, CheckpointError> {
        let invalid = |why: &str| CheckpointError::InvalidCheckpoint(file.to_owned(), why.to_owned());
        let note = Note::from_bytes(text).map_err(|_| invalid("not a checkpoint"))?;

        let mut known: Vec<Box<dyn Verifier>> = Vec::new();
        for key in keys.lines().filter(|line| !line.trim().is_empty()) {
            let verifier = StandardVerifier::new(key.trim());
            known.push(Box::new(verifier.map_err(|_| invalid("a key published with it is invalid"))?));
        }
        let signed = note.verify(&VerifierList::new(known));
        let (_, mut others) = signed
            .map_err(|error| invalid(&format!("none of the keys published with it signed it: {error}")))?;

        let mut cosigned = Vec::new();
        for witness in witnesses {
            match note.verify(&VerifierList::new(vec![Box::new(witness.clone())])) {
                Ok(_) => cosigned.push(witness.name().to_owned()),
                Err(NoteError::UnverifiedNote) => {}
                Err(_) => return Err(invalid(&format!("the cosignature of {} is invalid", witness.name()))),
            }
            others.retain(|other| (other.name(), other.id()) != (witness.name(), witness.key_id()));
        }

        let checkpoint = Checkpoint::from_bytes(note.text()).map_err(|_| invalid("not a checkpoint"))?;
        if checkpoint.size() > self.tree.leaf_count {
            return Err(invalid("it covers more heads than are published"));
        }
        let root = tree_hash(checkpoint.size(), &self.tree).map_err(|error| invalid(&error.to_string()))?;
        if root != *checkpoint.hash() {
            return Err(invalid("the published heads are not those that were signed"));
        }

        Ok(VerifiedCheckpoint {
            log_name: checkpoint.origin().to_owned(),
            head_count: usize::try_from(checkpoint.size()).unwrap_or(usize::MAX),
            witnesses: cosigned,
            unverified_signers: others.iter().map(|other| other.name().to_owned()).collect(),
        })
    }

    /// Lists the checkpoint file in `folder` and any saved copies placed next to it.
    pub(super) fn checkpoint_files(folder: &Path) -> Result<Vec<PathBuf>, CheckpointError> {
        let failed = |error| CheckpointError::File(folder.to_owned(), error);
        let mut found = Vec::new();
        for entry in fs::read_dir(folder).map_err(failed)? {
            let path = entry.map_err(failed)?.path();
            let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
            if name.starts_with(CHECKPOINT_FILE) {
                found.push(path);
            }
        }
        found.sort();
        if found.is_empty() { Err(CheckpointError::NoCheckpoint(folder.to_owned())) } else { Ok(found) }
    }

    /// Reads the public keys that are published with the checkpoints.
    pub(super) fn read_keys(folder: &Path) -> Result<String, CheckpointError> {
        let file = folder.join(KEYS_FILE);
        read_bounded_utf8(&file).map_err(|error| CheckpointError::File(file, error))
    }
}

/// Signs and publishes checkpoints of the audited log.
pub(super) struct CheckpointPublisher {
    folder: PathBuf,
    log_name: String,
    signer: StandardSigner,
    published_tree: PublishedTree,
    /// The sequence number of each opening's last published hash chain head.
    last_published_seq: BTreeMap<OpeningId, u64>,
    witness: Option<Witness>,
    /// Whether the witness has yet to cosign the last checkpoint.
    needs_cosignature: bool,
}

/// A third party that cosigns a checkpoint if it is consistent with the earlier ones.
struct Witness {
    url: String,
    fetcher: Fetcher,
    /// The tree size of the last checkpoint that the witness cosigned.
    known_tree_size: u64,
}

impl CheckpointPublisher {
    /// Starts or resumes publishing in `folder`, which others can read. `name` identifies the log in
    /// checkpoints.
    pub(super) fn new(
        folder: PathBuf,
        name: &str,
        key: &SecretString,
        witness: Option<String>,
    ) -> Result<Self, CheckpointError> {
        let signing_error = |why: &str| CheckpointError::Signing(why.to_owned());
        let seed = URL_SAFE_NO_PAD.decode(key.expose_secret()).ok();
        let seed: [u8; 32] =
            seed.and_then(|seed| seed.try_into().ok()).ok_or_else(|| signing_error("no key"))?;
        // `signed_note` has another release of the key's type, so the key passes as bytes.
        let public = SigningKey::from_bytes(&seed).verifying_key().to_bytes();
        let public = public.as_slice().try_into().map_err(|_| signing_error("no key"))?;
        let verifier = signed_note::new_ed25519_verifier_key(name, &public);
        let id = verifier.split('+').nth(1).unwrap_or_default();
        let secret = STANDARD.encode([&[1], &seed[..]].concat());
        let signer = StandardSigner::new(&format!("PRIVATE+KEY+{name}+{id}+{secret}"));
        let signer = signer.map_err(|_| {
            signing_error("`pass.issuer` names the log in it, and must have neither spaces nor `+`")
        })?;

        let failed = |error| CheckpointError::File(folder.clone(), error);
        fs::create_dir_all(&folder).map_err(failed)?;
        let published = PublishedTree::read(&folder)?;
        let mut keys =
            if folder.join(KEYS_FILE).exists() { PublishedTree::read_keys(&folder)? } else { String::new() };
        if folder.join(CHECKPOINT_FILE).exists() {
            published.verify(&folder.join(CHECKPOINT_FILE), &keys, &[])?;
        }

        if !keys.lines().any(|key| key == verifier) {
            keys += &format!("{verifier}\n");
            fs::write(folder.join(KEYS_FILE), keys).map_err(failed)?;
        }

        let mut newest = BTreeMap::new();
        for head in &published.heads {
            newest.insert(head.opening.clone(), head.seq);
        }

        let witness =
            witness.map(|url| Ok(Witness { url, fetcher: Fetcher::new()?, known_tree_size: 0 })).transpose();
        let witness = witness.map_err(|error: rustls::Error| signing_error(&error.to_string()))?;
        // Resend the last checkpoint, because the witness may be new or may have been down when it was
        // published.
        let needs_cosignature = witness.is_some() && !newest.is_empty();

        Ok(Self {
            folder,
            log_name: name.to_owned(),
            signer,
            published_tree: published,
            last_published_seq: newest,
            witness,
            needs_cosignature,
        })
    }

    /// Returns all hash chain heads published so far.
    pub(super) fn heads(&self) -> impl Iterator<Item = ChainHead> {
        self.published_tree.heads.iter().cloned()
    }

    /// Publishes the heads of the openings' hash chains that have new records. Returns whether a checkpoint
    /// was published.
    pub(super) async fn publish(
        &mut self,
        heads: impl Iterator<Item = ChainHead>,
    ) -> Result<bool, CheckpointError> {
        let has_advanced =
            |head: &ChainHead| self.last_published_seq.get(&head.opening).is_none_or(|seq| *seq < head.seq);
        let mut new: Vec<ChainHead> = heads.filter(has_advanced).collect();
        if new.is_empty() && !self.needs_cosignature {
            return Ok(false);
        }
        new.sort_by(|a, b| a.opening.cmp(&b.opening));
        self.append_heads(new)?;
        self.needs_cosignature = self.witness.is_some();
        let note = self.sign_checkpoint()?;
        let cosigned = match &mut self.witness {
            Some(witness) => Some(witness.cosign(&self.published_tree.tree, &note).await),
            None => None,
        };

        // The new heads are published even while the witness is down.
        self.write_checkpoint(cosigned.as_ref().and_then(|it| it.as_ref().ok()).unwrap_or(&note))?;
        cosigned.transpose()?;
        self.needs_cosignature = false;
        Ok(true)
    }

    fn append_heads(&mut self, heads: Vec<ChainHead>) -> Result<(), CheckpointError> {
        let path = self.folder.join(HEADS_FILE);
        let failed = |error| CheckpointError::File(path.clone(), error);
        let mut lines = String::new();
        for head in &heads {
            let leaf =
                serde_json::to_string(head).map_err(|error| CheckpointError::Signing(error.to_string()))?;
            lines += &leaf;
            lines += "\n";
        }

        let mut file =
            OpenOptions::new().create(true).write(true).truncate(false).open(&path).map_err(failed)?;
        // Truncate any incomplete line that an interrupted write left behind.
        file.set_len(self.published_tree.complete_lines_bytes).map_err(failed)?;
        std::io::Seek::seek(&mut file, std::io::SeekFrom::End(0)).map_err(failed)?;
        file.write_all(lines.as_bytes()).and_then(|()| file.sync_all()).map_err(failed)?;

        for (head, leaf) in heads.into_iter().zip(lines.lines()) {
            self.published_tree
                .tree
                .add_leaf(leaf)
                .map_err(|error| CheckpointError::Signing(error.to_string()))?;
            self.last_published_seq.insert(head.opening.clone(), head.seq);
            self.published_tree.heads.push(head);
        }
        self.published_tree.complete_lines_bytes += lines.len() as u64;
        Ok(())
    }

    fn sign_checkpoint(&self) -> Result<Note, CheckpointError> {
        let tree = &self.published_tree.tree;
        let signing_error = |error: &dyn std::fmt::Display| CheckpointError::Signing(error.to_string());
        let root = tree_hash(tree.leaf_count, tree).map_err(|error| signing_error(&error))?;
        let checkpoint = Checkpoint::new(&self.log_name, tree.leaf_count, root, "")
            .map_err(|error| signing_error(&error))?;
        let mut note = Note::new(&checkpoint.to_bytes(), &[]).map_err(|error| signing_error(&error))?;
        note.add_sigs(&[&self.signer]).map_err(|error| signing_error(&error))?;
        Ok(note)
    }

    /// Publishes `note` as the newest checkpoint, without losing the last cosignature.
    fn write_checkpoint(&self, note: &Note) -> Result<(), CheckpointError> {
        let bytes = note.to_bytes();
        let path = self.folder.join(CHECKPOINT_FILE);
        if !has_cosignature(&bytes) && path.exists() {
            let previous =
                read_bounded(&path, MAX_FILE_BYTES).map_err(|error| CheckpointError::File(path, error))?;
            if has_cosignature(&previous) {
                self.replace_file(COSIGNED_FILE, &previous)?;
            }
        }
        self.replace_file(CHECKPOINT_FILE, &bytes)
    }

    /// Replaces a file atomically, so that readers see either the old or the new content.
    fn replace_file(&self, name: &str, content: &[u8]) -> Result<(), CheckpointError> {
        let new = self.folder.join(".checkpoint");
        let path = self.folder.join(name);
        let write = || {
            let mut file = File::create(&new)?;
            file.write_all(content)?;
            file.sync_all()?;
            fs::rename(&new, &path)
        };
        write().map_err(|error| CheckpointError::File(path.clone(), error))
    }
}

/// Whether a checkpoint has a signature line besides the log's own.
fn has_cosignature(note: &[u8]) -> bool {
    String::from_utf8_lossy(note).lines().filter(|line| line.starts_with("— ")).count() > 1
}

impl Witness {
    /// Asks the witness to cosign the checkpoint `note`, and returns the note with the cosignature. The
    /// witness agrees if the Merkle tree extends the one it knows (c2sp.org/tlog-witness).
    async fn cosign(&mut self, tree: &MerkleTree, note: &Note) -> Result<Note, CheckpointError> {
        let failed = |why: String| CheckpointError::Witness(self.url.clone(), why);
        for _ in 0..2 {
            let mut body = format!("old {}\n", self.known_tree_size);
            if self.known_tree_size > 0 {
                let proof = prove_tree(tree.leaf_count, self.known_tree_size, tree)
                    .map_err(|error| failed(error.to_string()))?;
                proof.iter().for_each(|hash| body += &format!("{hash}\n"));
            }
            let body = [body.as_bytes(), b"\n", &note.to_bytes()].concat();

            let address = format!("{}/add-checkpoint", self.url.trim_end_matches('/'));
            let request = Request::builder().method(Method::POST).uri(address);
            let request =
                request.body(Full::new(Bytes::from(body))).map_err(|error| failed(error.to_string()))?;
            let response = self.fetcher.send(request, MAX_WITNESS_RESPONSE_BYTES, WITNESS_TIMEOUT).await;
            let (status, response_text) = response.map_err(|error| failed(error.to_string()))?;
            let response_text = String::from_utf8_lossy(&response_text).into_owned();

            match status {
                StatusCode::OK => {
                    self.known_tree_size = tree.leaf_count;
                    let signed = [&note.to_bytes()[..], response_text.as_bytes()].concat();
                    return Note::from_bytes(&signed)
                        .map_err(|_| failed("its response is not a signature".to_owned()));
                }
                // A 409 response states the tree size that the witness knows. Retry from that size.
                StatusCode::CONFLICT => match response_text.trim().parse() {
                    Ok(size) if size <= tree.leaf_count && size != self.known_tree_size => {
                        self.known_tree_size = size
                    }
                    _ => {
                        return Err(failed(format!(
                            "it has witnessed a different log: {}",
                            response_text.trim()
                        )));
                    }
                },
                _ => return Err(failed(format!("answered {status}: {}", response_text.trim()))),
            }
        }
        Err(failed("it does not report a consistent tree size".to_owned()))
    }
}
