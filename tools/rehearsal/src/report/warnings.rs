//! Says who caused the failed requests, and what to check.

use crate::request::{NO_PROBLEM_DOCUMENT, NoResponse};
use crate::tally::RunStats;

pub(crate) fn failure_warnings(stats: &RunStats) -> Vec<String> {
    let unanswered = |cause: NoResponse| stats.unanswered_by_cause.get(cause.name()).copied().unwrap_or(0);
    let disconnected = [NoResponse::NoConnection, NoResponse::TlsFailed(""), NoResponse::ConnectionBroken];
    let refused_by_usher = stats.refusals.iter().filter_map(|((reason, status), count)| {
        (reason != NO_PROBLEM_DOCUMENT && (*status == 429 || *status >= 500)).then_some(count)
    });

    let causes = [
        (
            refused_by_usher.sum(),
            "got 429 or 5xx from usher itself. Their reasons are under Refusals, and the manual's list of problems \
             has the remedies.",
        ),
        (
            stats.proxy_refusal_count,
            "got an error from a proxy, CDN or firewall (\"no problem document\" under Refusals). usher did not \
             refuse them. Check the proxy's error log and its limits, such as nginx's worker_connections. With 502 \
             or 504, also check that usher was running.",
        ),
        (
            disconnected.into_iter().map(unanswered).sum(),
            "could not connect, or lost their connection. usher did not refuse them: at its own limit it responds \
             with 503. Check the connection limits of the proxy and the network, and whether a server was \
             restarted or reloaded.",
        ),
        (
            unanswered(NoResponse::TimedOut),
            "timed out. Check the CPU load and the bandwidth of the proxy, of usher and of this machine.",
        ),
        (
            unanswered(NoResponse::NoLocalSocket),
            "were not sent, because the rehearsal itself ran out of open files or ports. Raise its open file limit \
             and net.ipv4.ip_local_port_range, or rehearse with fewer visitors.",
        ),
        (
            stats.failed_status_poll_count,
            "for the rehearsal's own statistics failed, so the timeline repeats older counts for as many seconds.",
        ),
    ];

    let occurred = causes.into_iter().filter(|(count, _)| *count > 0);
    occurred.map(|(count, explanation)| format!("{count} of the requests {explanation}")).collect()
}

#[cfg(test)]
mod tests {
    use axum::response::{IntoResponse, Response};
    use hyper::StatusCode;
    use usher_http::problem::{Problem, ProblemType};

    use super::*;
    use crate::connections::parse_response;
    use crate::request::RequestOutcome;

    fn warnings_after(outcome: &RequestOutcome) -> String {
        let mut stats = RunStats::new().unwrap();
        stats.record_outcome(outcome);
        failure_warnings(&stats).concat()
    }

    async fn outcome_of(response: Response) -> RequestOutcome {
        let (head, body) = response.into_parts();
        parse_response(&head, axum::body::to_bytes(body, usize::MAX).await.unwrap(), None, None, false)
    }

    #[tokio::test]
    async fn only_errors_without_ushers_problem_document_are_attributed_to_a_proxy() {
        for response in [
            (StatusCode::INTERNAL_SERVER_ERROR, "<html></html>"),
            (StatusCode::FORBIDDEN, r#"{"type": "about:blank"}"#),
        ] {
            assert!(warnings_after(&outcome_of(response.into_response()).await).contains("from a proxy"));
        }
        let overloaded = outcome_of(Problem::of(ProblemType::TooManyConnections).into_response()).await;
        let warning = warnings_after(&overloaded);
        assert!(warning.contains("from usher itself") && !warning.contains("proxy"), "{warning}");
        let refused = outcome_of(Problem::of(ProblemType::MethodNotAllowed).into_response()).await;
        assert_eq!(warnings_after(&refused), "");
    }

    #[test]
    fn failures_that_the_rehearsal_caused_are_not_attributed_to_the_deployment() {
        assert_eq!(warnings_after(&RequestOutcome::NoResponse(NoResponse::DroppedOnPurpose)), "");
        let warning = warnings_after(&RequestOutcome::NoResponse(NoResponse::NoLocalSocket));
        assert!(warning.contains("the rehearsal itself") && !warning.contains("proxy"), "{warning}");
    }
}
