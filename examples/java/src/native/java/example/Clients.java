package example;

import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.model.Problem;

/** Connects with the generator's `native` library, which has no `setBearerToken`. */
final class Clients {
  static ApiClient connect(String url, String token) {
    var client = new ApiClient();
    client.updateBaseUri(url);
    return client.setRequestInterceptor(request -> request.header("Authorization", "Bearer " + token));
  }

  /** The problem that usher responded with. Rethrows any other failure. */
  static Problem problemOf(Exception failure) throws Exception {
    if (failure instanceof ApiException response && response.getResponseBody() != null) {
      return ApiClient.createDefaultObjectMapper().readValue(response.getResponseBody(), Problem.class);
    }
    throw failure;
  }
}
