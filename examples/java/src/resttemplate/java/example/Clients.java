package example;

import com.fasterxml.jackson.databind.SerializationFeature;
import java.util.List;
import org.openapitools.client.ApiClient;
import org.openapitools.client.model.Problem;
import org.openapitools.jackson.nullable.JsonNullableModule;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.converter.json.Jackson2ObjectMapperBuilder;
import org.springframework.http.converter.json.MappingJackson2HttpMessageConverter;
import org.springframework.web.client.RestClientResponseException;
import org.springframework.web.client.RestTemplate;

/** Connects with the generator's `resttemplate` library. */
final class Clients {
  static ApiClient connect(String url, String token) {
    // The default RestTemplate cannot send PATCH, writes times as numbers, and does not know JsonNullable.
    var mapper = Jackson2ObjectMapperBuilder.json()
        .modulesToInstall(new JsonNullableModule())
        .featuresToDisable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
        .build();
    var template = new RestTemplate(List.of(new MappingJackson2HttpMessageConverter(mapper)));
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
