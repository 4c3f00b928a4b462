use std::sync::{Arc, Mutex};

use axum::Router;
use axum::http::StatusCode;
use axum::routing::post;
use tlog_tiles::check_tree;
use usher_events::ids::Hash as Chain;
use usher_http::auth::mint;

use super::*;

const NAME: &str = "tickets.example/log";

fn head(opening: &str, seq: u64) -> Head {
    let opening = OpeningId::new(opening).unwrap();
    Head { opening, partition: 0, position: seq * 2, seq, chain: Chain([seq as u8; 32]) }
}

fn publisher(folder: &Path, key: &SecretString, witness: Option<String>) -> Result<Publisher, Fault> {
    Publisher::new(folder.to_owned(), NAME, key, witness)
}

fn verified(folder: &Path) -> Result<(), Fault> {
    Published::read(folder)?.verify(&folder.join(CHECKPOINT), &Published::keys(folder)?, &[]).map(drop)
}

#[tokio::test]
async fn a_checkpoint_is_of_all_heads_so_far_and_earlier_ones_stay_true() {
    let (folder, key) = (tempfile::tempdir().unwrap(), SecretString::from(mint()));
    let mut publishing = publisher(folder.path(), &key, None).unwrap();
    assert!(publishing.publish([head("a", 1), head("b", 4)].into_iter()).await.unwrap());
    fs::copy(folder.path().join(CHECKPOINT), folder.path().join("checkpoint-of-monday")).unwrap();
    assert!(!publishing.publish([head("a", 1), head("b", 4)].into_iter()).await.unwrap(), "nothing is new");
    // Another process goes on, with another key.
    let mut publishing = publisher(folder.path(), &SecretString::from(mint()), None).unwrap();
    assert!(publishing.publish([head("a", 1), head("b", 9)].into_iter()).await.unwrap());
    let (published, keys) =
        (Published::read(folder.path()).unwrap(), Published::keys(folder.path()).unwrap());
    assert_eq!(published.heads, [head("a", 1), head("b", 4), head("b", 9)]);
    let kept = Published::checkpoints(folder.path()).unwrap();
    assert_eq!(kept.len(), 2);
    for checkpoint in kept {
        published.verify(&checkpoint, &keys, &[]).unwrap();
    }
}

#[tokio::test]
async fn heads_that_were_changed_after_they_were_signed_are_found_out() {
    let (folder, key) = (tempfile::tempdir().unwrap(), SecretString::from(mint()));
    let mut publishing = publisher(folder.path(), &key, None).unwrap();
    publishing.publish([head("a", 1), head("b", 4)].into_iter()).await.unwrap();
    let file = folder.path().join(HEADS);
    let honest = fs::read_to_string(&file).unwrap();
    fs::write(&file, honest.replace("\"seq\":4", "\"seq\":5")).unwrap();
    let found = verified(folder.path()).unwrap_err().to_string();
    assert!(found.contains("not those that were signed"), "{found}");
    assert!(publisher(folder.path(), &key, None).is_err(), "nobody goes on from there");
    fs::write(&file, honest.lines().next().unwrap().to_owned() + "\n").unwrap();
    let found = verified(folder.path()).unwrap_err().to_string();
    assert!(found.contains("more heads than are published"), "{found}");
    // Half a line is what a power cut leaves, and was never signed.
    fs::write(&file, honest + "{\"opening\":").unwrap();
    verified(folder.path()).unwrap();
    let mut publishing = publisher(folder.path(), &key, None).unwrap();
    publishing.publish([head("c", 1)].into_iter()).await.unwrap();
    verified(folder.path()).unwrap();
}

/// A witness that signs what goes on from what it knows, and begins with nothing known.
async fn witness(knows: Arc<Mutex<(u64, Hash)>>) -> String {
    let (secret, _) = signed_note::generate_key(&mut rand_core::OsRng, "witness.example");
    let signer = StandardSigner::new(&secret).unwrap();
    let answer = move |body: String| {
        let mut knows = knows.lock().unwrap();
        let (told, note) = body.split_once("\n\n").unwrap();
        let (old, proof) = told.split_once('\n').unwrap_or((told, ""));
        let note = Note::from_bytes(note.as_bytes()).unwrap();
        let new = Checkpoint::from_bytes(note.text()).unwrap();
        let answer = if old != format!("old {}", knows.0) {
            (StatusCode::CONFLICT, format!("{}\n", knows.0))
        } else {
            let proof = proof.lines().map(|hash| Hash::parse_hash(hash).unwrap()).collect();
            if knows.0 > 0 {
                check_tree(&proof, new.size(), *new.hash(), knows.0, knows.1).unwrap();
            }
            *knows = (new.size(), *new.hash());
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
async fn a_witness_signs_each_checkpoint_that_goes_on_from_the_last() {
    let (folder, key) = (tempfile::tempdir().unwrap(), SecretString::from(mint()));
    let knows = Arc::new(Mutex::new((0, tlog_tiles::EMPTY_HASH)));
    let url = witness(Arc::clone(&knows)).await;
    let signatures = || {
        let note = fs::read_to_string(folder.path().join(CHECKPOINT)).unwrap();
        note.lines().filter(|line| line.starts_with('\u{2014}')).count()
    };
    let mut publishing = publisher(folder.path(), &key, Some(url.clone())).unwrap();
    for seq in 1..4 {
        publishing.publish([head("a", seq)].into_iter()).await.unwrap();
        assert_eq!((signatures(), knows.lock().unwrap().0), (2, seq));
    }
    // Who begins again learns from the witness what it knows.
    let mut publishing = publisher(folder.path(), &key, Some(url.clone())).unwrap();
    assert!(publishing.publish([head("a", 3)].into_iter()).await.unwrap(), "it asks although nothing is new");
    publishing.publish([head("b", 1), head("c", 1)].into_iter()).await.unwrap();
    assert_eq!((signatures(), knows.lock().unwrap().0), (2, 5));
    // Another log under the same name gets no signature.
    let other = tempfile::tempdir().unwrap();
    let mut false_one = publisher(other.path(), &key, Some(url)).unwrap();
    let refused = false_one.publish([head("a", 1)].into_iter()).await.unwrap_err().to_string();
    assert!(refused.contains("it has witnessed a different log"), "{refused}");
    verified(other.path()).unwrap();
}
