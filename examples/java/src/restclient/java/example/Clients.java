package example;

import org.openapitools.client.ApiClient;
import org.openapitools.client.model.Problem;
import org.springframework.web.client.RestClientResponseException;

/** Connects with the generator's `restclient` library. */
final class Clients {
  static ApiClient connect(String url, String token) {
    var client = new ApiClient().setBasePath(url);
    client.setBearerToken(token);
    return client;
  }

  /** The problem that usher responded with. Rethrows any other failure. */
  static Problem problemOf(Exception failure) throws Exception {
    if (failure instanceof RestClientResponseException response) {
      return response.getResponseBodyAs(Problem.class);
    }
    throw failure;
  }
}
