use std::sync::{Arc, Mutex};

use axum::Router;
use axum::http::StatusCode;
use axum::routing::post;
use tlog_tiles::check_tree;
use usher_events::ids::Hash as Chain;
use usher_http::auth::generate_secret;

use super::*;

const LOG_NAME: &str = "tickets.example/log";

fn chain_head(opening: &str, seq: u64) -> ChainHead {
    let opening = OpeningId::new(opening).unwrap();
    ChainHead { opening, partition: 0, position: seq * 2, seq, chain: Chain([seq as u8; 32]) }
}

fn publisher(
    folder: &Path,
    key: &SecretString,
    witness: Option<String>,
) -> Result<CheckpointPublisher, CheckpointError> {
    CheckpointPublisher::new(folder.to_owned(), LOG_NAME, key, witness)
}

fn verify_folder(folder: &Path) -> Result<(), CheckpointError> {
    PublishedTree::read(folder)?
        .verify(&folder.join(CHECKPOINT_FILE), &PublishedTree::read_keys(folder)?, &[])
        .map(drop)
}

#[tokio::test]
async fn a_checkpoint_covers_all_heads_and_earlier_checkpoints_stay_valid() {
    let (folder, key) = (tempfile::tempdir().unwrap(), SecretString::from(generate_secret()));
    let mut publishing = publisher(folder.path(), &key, None).unwrap();
    assert!(publishing.publish([chain_head("a", 1), chain_head("b", 4)].into_iter()).await.unwrap());
    fs::copy(folder.path().join(CHECKPOINT_FILE), folder.path().join("checkpoint-of-monday")).unwrap();
    assert!(
        !publishing.publish([chain_head("a", 1), chain_head("b", 4)].into_iter()).await.unwrap(),
        "unchanged heads must not be published again"
    );
    // A new process resumes publishing with a different key.
    let mut publishing = publisher(folder.path(), &SecretString::from(generate_secret()), None).unwrap();
    assert!(publishing.publish([chain_head("a", 1), chain_head("b", 9)].into_iter()).await.unwrap());
    let (published, keys) =
        (PublishedTree::read(folder.path()).unwrap(), PublishedTree::read_keys(folder.path()).unwrap());
    assert_eq!(published.heads, [chain_head("a", 1), chain_head("b", 4), chain_head("b", 9)]);
    let checkpoint_files = PublishedTree::checkpoint_files(folder.path()).unwrap();
    assert_eq!(checkpoint_files.len(), 2);
    for checkpoint in checkpoint_files {
        published.verify(&checkpoint, &keys, &[]).unwrap();
    }
}

#[tokio::test]
async fn heads_modified_after_signing_fail_verification() {
    let (folder, key) = (tempfile::tempdir().unwrap(), SecretString::from(generate_secret()));
    let mut publishing = publisher(folder.path(), &key, None).unwrap();
    publishing.publish([chain_head("a", 1), chain_head("b", 4)].into_iter()).await.unwrap();
    let file = folder.path().join(HEADS_FILE);
    let honest = fs::read_to_string(&file).unwrap();
    fs::write(&file, honest.replace("\"seq\":4", "\"seq\":5")).unwrap();
    let message = verify_folder(folder.path()).unwrap_err().to_string();
    assert!(message.contains("not those that were signed"), "{message}");
    assert!(publisher(folder.path(), &key, None).is_err(), "a publisher must refuse a modified folder");
    fs::write(&file, honest.lines().next().unwrap().to_owned() + "\n").unwrap();
    let message = verify_folder(folder.path()).unwrap_err().to_string();
    assert!(message.contains("more heads than are published"), "{message}");
    // A power cut can leave an incomplete last line. It was never signed, so it is ignored.
    fs::write(&file, honest + "{\"opening\":").unwrap();
    verify_folder(folder.path()).unwrap();
    let mut publishing = publisher(folder.path(), &key, None).unwrap();
    publishing.publish([chain_head("c", 1)].into_iter()).await.unwrap();
    verify_folder(folder.path()).unwrap();
}

/// Starts a mock witness that cosigns checkpoints consistent with `known_tree`, and returns its URL.
async fn start_mock_witness(known_tree: Arc<Mutex<(u64, Hash)>>) -> String {
    let (secret, _) = signed_note::generate_key(&mut rand_core::OsRng, "witness.example");
    let signer = StandardSigner::new(&secret).unwrap();
    let answer = move |body: String| {
        let mut known_tree = known_tree.lock().unwrap();
        let (request_head, note) = body.split_once("\n\n").unwrap();
        let (old, proof) = request_head.split_once('\n').unwrap_or((request_head, ""));
        let note = Note::from_bytes(note.as_bytes()).unwrap();
        let new = Checkpoint::from_bytes(note.text()).unwrap();
        let answer = if old != format!("old {}", known_tree.0) {
            (StatusCode::CONFLICT, format!("{}\n", known_tree.0))
        } else {
            let proof = proof.lines().map(|hash| Hash::parse_hash(hash).unwrap()).collect();
            if known_tree.0 > 0 {
                check_tree(&proof, new.size(), *new.hash(), known_tree.0, known_tree.1).unwrap();
            }
            *known_tree = (new.size(), *new.hash());
            let mut own = Note::new(note.text(), &[]).unwrap();
            own.add_sigs(&[&signer]).unwrap();
            let signed = String::from_utf8(own.to_bytes()).unwrap();
            (StatusCode::OK, signed.rsplit_once("\n\n").unwrap().1.to_owned())
        };
        std::future::ready(answer)
    };
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let routes = Router::new().route("/add-checkpoint", post(answer));
    tokio::spawn(async move { axum::serve(listener, routes).await });
    url
}

#[tokio::test]
async fn a_witness_cosigns_only_checkpoints_that_extend_the_previous_one() {
    let (folder, key) = (tempfile::tempdir().unwrap(), SecretString::from(generate_secret()));
    let known_tree = Arc::new(Mutex::new((0, tlog_tiles::EMPTY_HASH)));
    let url = start_mock_witness(Arc::clone(&known_tree)).await;
    let signatures = || {
        let note = fs::read_to_string(folder.path().join(CHECKPOINT_FILE)).unwrap();
        note.lines().filter(|line| line.starts_with('\u{2014}')).count()
    };
    let mut publishing = publisher(folder.path(), &key, Some(url.clone())).unwrap();
    for seq in 1..4 {
        publishing.publish([chain_head("a", seq)].into_iter()).await.unwrap();
        assert_eq!((signatures(), known_tree.lock().unwrap().0), (2, seq));
    }
    // A restarted publisher learns the witness's tree size from the witness.
    let mut publishing = publisher(folder.path(), &key, Some(url.clone())).unwrap();
    assert!(
        publishing.publish([chain_head("a", 3)].into_iter()).await.unwrap(),
        "a restarted publisher must request a cosignature even without new heads"
    );
    publishing.publish([chain_head("b", 1), chain_head("c", 1)].into_iter()).await.unwrap();
    assert_eq!((signatures(), known_tree.lock().unwrap().0), (2, 5));
    // The witness refuses to cosign a different log with the same name.
    let other = tempfile::tempdir().unwrap();
    let mut impostor = publisher(other.path(), &key, Some(url)).unwrap();
    let refused = impostor.publish([chain_head("a", 1)].into_iter()).await.unwrap_err().to_string();
    assert!(refused.contains("it has witnessed a different log"), "{refused}");
    verify_folder(other.path()).unwrap();
}

#[tokio::test]
async fn the_last_cosigned_checkpoint_is_kept_while_the_witness_is_down() {
    let folder = tempfile::tempdir().unwrap();
    let key = SecretString::from(generate_secret());
    let url = start_mock_witness(Arc::new(Mutex::new((0, tlog_tiles::EMPTY_HASH)))).await;
    // Returns how many heads each checkpoint covers, and how many cosignatures it has.
    let checkpoints = || {
        let published = PublishedTree::read(folder.path()).unwrap();
        let keys = PublishedTree::read_keys(folder.path()).unwrap();
        let files = PublishedTree::checkpoint_files(folder.path()).unwrap();
        let verified = files.iter().map(|file| published.verify(file, &keys, &[]).unwrap());
        Vec::from_iter(verified.map(|it| (it.head_count, it.unverified_signers.len())))
    };

    let mut working = publisher(folder.path(), &key, Some(url.clone())).unwrap();
    working.publish([chain_head("a", 1)].into_iter()).await.unwrap();
    assert_eq!(checkpoints(), [(1, 1)]);

    let mut failing = publisher(folder.path(), &key, Some(format!("{url}/down"))).unwrap();
    for seq in 1..4 {
        failing.publish([chain_head("a", seq)].into_iter()).await.unwrap_err();
        assert_eq!(checkpoints(), [(seq as usize, 0), (1, 1)]);
    }

    let mut recovered = publisher(folder.path(), &key, Some(url)).unwrap();
    recovered.publish([chain_head("a", 3)].into_iter()).await.unwrap();
    assert_eq!(checkpoints(), [(3, 1), (1, 1)]);
}
