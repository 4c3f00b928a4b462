use proptest::prelude::*;

use super::*;

const OPERATOR_KEY: &str = "an-operator-key-of-at-least-32-characters";
const MERCHANT_KEY: &str = "a-merchant-key-of-at-least-32-characters";
const READ_ONLY_KEY: &str = "a-reading-key-of-at-least-32-characters";

fn headers(authorization: &str) -> HeaderMap {
    let mut headers = HeaderMap::new();
    headers.insert(header::AUTHORIZATION, authorization.parse().unwrap());
    headers
}

fn keys() -> Keys {
    let hashed =
        |name, kind, key: &str| Keys::config_from_plaintext(name, kind, &SecretString::from(key)).unwrap();
    let operator = KeyConfig {
        prefixes: vec!["concert-".to_owned()],
        ..hashed("box-office", KeyKind::Operator, OPERATOR_KEY)
    };
    let reader =
        KeyConfig { scopes: vec![Scope::Read], ..hashed("screen", KeyKind::Operator, READ_ONLY_KEY) };
    Keys::new(vec![operator, hashed("till", KeyKind::Merchant, MERCHANT_KEY), reader]).unwrap()
}

fn caller(credential: &str) -> Caller {
    keys().caller(&headers(&format!("Bearer {credential}"))).unwrap()
}

fn opening(id: &str) -> OpeningId {
    OpeningId::new(id).unwrap()
}

fn http_status<T>(result: Result<T, Problem>) -> u16 {
    result.map_or_else(|problem| problem.status().as_u16(), |_| 200)
}

#[test]
fn a_secret_is_43_characters_of_base64url() {
    assert!(decode_secret(&generate_secret()).is_some());
    for bad in ["", "short", &"=".repeat(43), &"a".repeat(42), &"a".repeat(44), &"+".repeat(43)] {
        assert!(decode_secret(bad).is_none(), "{bad}");
    }
}

proptest! {
    #[test]
    fn a_secret_has_only_one_valid_encoding(text in "[A-Za-z0-9_-]{43}") {
        if let Some(bytes) = decode_secret(&text) {
            prop_assert_eq!(URL_SAFE_NO_PAD.encode(bytes), text);
        }
    }

    #[test]
    fn any_32_bytes_round_trip_as_a_secret(bytes: [u8; 32]) {
        prop_assert_eq!(decode_secret(&URL_SAFE_NO_PAD.encode(bytes)), Some(bytes));
    }

    #[test]
    fn a_random_authorization_header_never_matches_an_api_key(value in "\\PC{0,80}") {
        let mut headers = HeaderMap::new();
        let Ok(value) = value.parse() else { return Ok(()) };
        headers.insert(header::AUTHORIZATION, value);
        match keys().caller(&headers) {
            Ok(caller) => prop_assert!(matches!(caller, Caller::Visitor(_))),
            Err(problem) => prop_assert_eq!(problem.status().as_u16(), 401),
        }
    }
}

#[test]
fn a_visitor_is_identified_by_the_hash_of_their_secret() {
    let text = generate_secret();
    let ticket = Ticket::from_secret(&decode_secret(&text).unwrap());
    let caller = caller(&text);
    assert_eq!(caller, Caller::Visitor(ticket));
    assert_eq!(http_status(caller.visitor_of(&ticket)), 200);
    assert_eq!(http_status(caller.visitor_of(&Ticket([0; 32]))), 403);
    assert!(caller.can_read(&opening("a"), &ticket));
    assert!(!caller.can_read(&opening("a"), &Ticket([0; 32])));
}

#[test]
fn an_operators_key_covers_its_openings_only() {
    let caller = caller(OPERATOR_KEY);
    assert_eq!(caller.authorize(Right::Manage, Some(&opening("concert-1"))), Ok(&"box-office".into()));
    assert_eq!(http_status(caller.authorize(Right::Manage, Some(&opening("play-1")))), 403);
    assert_eq!(http_status(caller.merchant(&opening("concert-1"))), 403);
    assert!(caller.can_read(&opening("concert-1"), &Ticket([0; 32])));
    assert!(!caller.can_read(&opening("play-1"), &Ticket([0; 32])));
}

#[test]
fn a_merchant_key_can_settle_payments_but_not_manage_openings() {
    let caller = caller(MERCHANT_KEY);
    assert_eq!(caller.merchant(&opening("a")), Ok(Actor::Merchant("till".into())));
    assert_eq!(http_status(caller.authorize(Right::Manage, Some(&opening("a")))), 403);
    assert_eq!(http_status(caller.visitor_of(&Ticket([0; 32]))), 403);
}

#[test]
fn a_read_only_key_cannot_send_commands() {
    let caller = caller(READ_ONLY_KEY);
    assert!(caller.can_read(&opening("a"), &Ticket([0; 32])));
    assert_eq!(http_status(caller.authorize(Right::Manage, Some(&opening("a")))), 403);
}

#[test]
fn unknown_credentials_get_401_and_missing_ones_are_anonymous() {
    for wrong in ["Bearer wrong", "Bearer", "Bearer ", "Basic dXNlcjpwYXNz", OPERATOR_KEY] {
        assert_eq!(keys().caller(&headers(wrong)).unwrap_err().status().as_u16(), 401, "{wrong}");
    }
    assert_eq!(keys().caller(&HeaderMap::new()).unwrap(), Caller::Anonymous);
    assert_eq!(http_status(Caller::Anonymous.authorize(Right::Manage, Some(&opening("a")))), 401);
    assert_eq!(http_status(Caller::Anonymous.merchant(&opening("a"))), 401);
    assert_eq!(http_status(Caller::Anonymous.visitor_of(&Ticket([0; 32]))), 401);
    assert!(!Caller::Anonymous.can_read(&opening("a"), &Ticket([0; 32])));
}

#[test]
fn the_bearer_scheme_is_case_insensitive() {
    let caller = keys().caller(&headers(&format!("bearer  {MERCHANT_KEY}"))).unwrap();
    assert!(matches!(caller, Caller::Merchant(_)));
}

#[test]
fn a_generated_key_authenticates_and_is_not_mistaken_for_a_visitors_secret() {
    let (key, config) = generate_key("till", KeyKind::Merchant);
    let made = Keys::new(vec![config]).unwrap();
    let headers = headers(&format!("Bearer {}", key.expose_secret()));
    assert!(matches!(made.caller(&headers), Ok(Caller::Merchant(_))));
    assert_eq!(keys().caller(&headers).unwrap_err().status().as_u16(), 401);
}

#[test]
fn short_misnamed_or_duplicate_keys_are_rejected() {
    assert!(Keys::config_from_plaintext("x", KeyKind::Operator, &SecretString::from("short")).is_err());
    let key = |name: &str| KeyConfig { name: name.to_owned(), ..generate_key("x", KeyKind::Operator).1 };
    assert_eq!(Keys::new(vec![key("Box")]).unwrap_err(), KeyError::BadName("Box".to_owned()));
    let same = vec![key("a"), KeyConfig { name: "b".to_owned(), ..key("a") }];
    assert!(Keys::new(same.clone()).is_ok());
    let same = same.into_iter().map(|key| KeyConfig { sha256: Hash([1; 32]), ..key }).collect();
    assert_eq!(Keys::new(same).unwrap_err(), KeyError::Twice("a".to_owned(), "b".to_owned()));
}

#[test]
fn each_role_has_exactly_its_permissions_and_only_in_its_openings() {
    let allowed_actions = |kind, scopes: &[Scope], prefixes: &[&str]| {
        let (key, config) = generate_key("somebody", kind);
        let prefixes = prefixes.iter().map(ToString::to_string).collect();
        let keys = Keys::new(vec![KeyConfig { scopes: scopes.to_vec(), prefixes, ..config }]).unwrap();
        let caller = keys.caller(&headers(&format!("Bearer {}", key.expose_secret()))).unwrap();
        let at = opening("concert");
        let actions = [
            ("figures", caller.authorize_staff_read(Some(&at)).is_ok()),
            ("histories", caller.can_read(&at, &Ticket([0; 32]))),
            ("guests", caller.authorize(Right::Guests, Some(&at)).is_ok()),
            ("sell", caller.authorize(Right::Sell, Some(&at)).is_ok()),
            ("door", caller.authorize(Right::CheckIn, Some(&at)).is_ok()),
            ("manage", caller.authorize(Right::Manage, Some(&at)).is_ok()),
            ("keys", caller.authorize(Right::Keys, None).is_ok()),
            ("settle", caller.merchant(&at).is_ok()),
        ];
        actions
            .iter()
            .filter(|(_, allowed)| *allowed)
            .map(|(action, _)| *action)
            .collect::<Vec<_>>()
            .join(" ")
    };
    for (kind, allowed) in [
        (KeyKind::Operator, "figures histories guests sell door manage keys"),
        (KeyKind::BoxOffice, "figures histories guests sell"),
        (KeyKind::Door, "guests door"),
        (KeyKind::Reader, "figures histories guests"),
        (KeyKind::Merchant, "histories settle"),
    ] {
        assert_eq!(allowed_actions(kind, &[], &[]), allowed);
        assert_eq!(allowed_actions(kind, &[], &["play-"]), "");
    }
    assert_eq!(allowed_actions(KeyKind::Operator, &[Scope::Write], &[]), "sell door manage");
    assert_eq!(allowed_actions(KeyKind::Door, &[Scope::Read], &[]), "guests");
}

fn caller_with(kind: KeyKind, prefixes: &[&str]) -> Caller {
    let (key, config) = generate_key("somebody", kind);
    let prefixes = prefixes.iter().map(ToString::to_string).collect();
    let keys = Keys::new(vec![KeyConfig { prefixes, ..config }]).unwrap();

    keys.caller(&headers(&format!("Bearer {}", key.expose_secret()))).unwrap()
}

#[test]
fn a_key_that_names_a_venue_is_kept_to_it_whichever_entry_matches() {
    let only = |keys: &[&str]| Some(VenueAccess::Only(keys.iter().map(ToString::to_string).collect()));
    let released = ["seoul-", "national-@Seoul"].as_slice();

    for (prefixes, id, expected) in [
        (released, "seoul-w1", only(&["seoul", ""])),
        (released, "seoul-east-w1", only(&["seoul", ""])),
        (released, "national-lights", only(&["seoul"])),
        (released, "jeju-w1", None),
        (&["@Seoul"], "jeju-w1", only(&["seoul"])),
        (&["a-@Seoul", "b-@Jeju"], "a-1", only(&["seoul", "jeju"])),
        (&["seoul-"], "seoul-east-w1", Some(VenueAccess::All)),
        (&["seoul-", "national-@"], "seoul-w1", Some(VenueAccess::All)),
        (&["seoul-", "national-@"], "national-lights", None),
    ] {
        let caller = caller_with(KeyKind::Operator, prefixes);
        let access = venues::authorize_at_venues(&caller, Right::Manage, &opening(id)).ok().map(|it| it.1);
        let is_whole = expected == Some(VenueAccess::All);

        assert_eq!(access, expected, "{prefixes:?} in {id}");
        assert_eq!(
            caller.authorize(Right::See, Some(&opening(id))).is_ok(),
            is_whole,
            "{prefixes:?} in {id}"
        );
    }
}

#[test]
fn a_venue_in_the_settings_of_a_merchant_key_is_ignored() {
    let caller = caller_with(KeyKind::Merchant, &["seoul-", "national-@Seoul"]);

    assert_eq!(http_status(caller.merchant(&opening("seoul-w1"))), 200);
    assert_eq!(http_status(caller.merchant(&opening("national-lights"))), 403);
}
