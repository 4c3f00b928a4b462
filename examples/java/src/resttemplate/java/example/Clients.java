package example;

import java.util.List;
import org.openapitools.client.ApiClient;
import org.openapitools.client.model.Problem;
import org.openapitools.jackson.nullable.JsonNullableJackson3Module;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.web.client.RestClientResponseException;
import org.springframework.web.client.RestTemplate;
import tools.jackson.databind.json.JsonMapper;

/** Connects with the generator's `resttemplate` library. */
final class Clients {
  static ApiClient connect(String url, String token) {
    // The default RestTemplate cannot send PATCH, and does not know JsonNullable.
    var mapper = JsonMapper.builder().addModule(new JsonNullableJackson3Module()).build();
    var template = new RestTemplate(List.of(new JacksonJsonHttpMessageConverter(mapper)));
    template.setRequestFactory(new JdkClientHttpRequestFactory());
    var client = new ApiClient(template).setBasePath(url);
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
