//! Tests of a site with several hostnames.

use serde_json::json;

use super::site::{PAGE_LOAD, TestGate, cookie_of, end_visit};

#[tokio::test]
async fn a_visitor_stays_on_a_listed_hostname_and_shares_the_cookie_within_its_domain() {
    let aliases = ["https://www.shop.example", "https://shop.test:8443"];
    let settings = json!({"aliases": aliases, "cookie_domain": "shop.example"});
    let (instance, gate) = TestGate::with_room(json!({"capacity": 1}), settings).await;
    let mut cookie = gate.start_visit().await;
    for (host, origin, is_shared) in
        [("WWW.shop.example:443", aliases[0], true), ("shop.test", aliases[1], false)]
    {
        let headers = [PAGE_LOAD, &[("x-forwarded-host", host)]].concat();
        let redirect = gate.check("", &headers).await;
        assert_eq!(redirect.header("location"), format!("{origin}/.usher/start?return=/films"));
        let origin_parameter = format!("&origin={}", origin.replace(':', "%3A"));
        assert!(gate.start("", &headers).await.header("location").ends_with(&origin_parameter));

        end_visit(&instance, &cookie).await;
        let entered = gate.start("", &headers).await;
        assert_eq!(entered.header("location"), format!("{origin}/films"));
        assert_eq!(entered.header("set-cookie").contains("; Domain=shop.example;"), is_shared);
        let ended = std::mem::replace(&mut cookie, cookie_of(&entered));
        assert_eq!(
            gate.check(&format!("{ended}; {cookie}"), &[]).await.status,
            204,
            "a stale cookie must be ignored"
        );
    }
}

#[tokio::test]
async fn an_unlisted_or_missing_hostname_redirects_to_the_sites_url_and_repeats_the_cookie_test() {
    let (_instance, gate) = TestGate::with_room(json!({"capacity": 1}), json!({})).await;
    let start_url = "https://shop.example/.usher/start?return=/films";
    for host in [&[("x-forwarded-host", "elsewhere.example")][..], &[]] {
        let headers = [PAGE_LOAD, host].concat();
        assert_eq!(gate.check("", &headers).await.header("location"), format!("{start_url}&reprobe"));
        let second = gate.call("start?return=/films&reprobe", "", &headers).await;
        assert_eq!(second.header("location"), start_url);
        assert!(cookie_of(&second).starts_with("usher_shop_probe="));
        assert_eq!(gate.call("start?return=/films", "", &headers).await.status, 403);
    }
}
