//! Former names of public items, kept so that dependent code still compiles.

pub(crate) mod root {
    #[deprecated(note = "renamed to `set_oauth_token`")]
    pub fn give<C: rdkafka::ClientContext>(
        client: &rdkafka::client::Client<C>,
        token: &rdkafka::client::OAuthToken,
    ) -> Result<(), String> {
        crate::set_oauth_token(client, token)
    }
}
