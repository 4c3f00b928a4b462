package example;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares webhooks with the OpenAPI document. A real receiver must also verify their signatures. */
final class WebhookChecks implements AutoCloseable {
  /** Unlike the generated client's mapper, this one fails on undocumented fields. */
  static final JsonMapper JSON =
      JsonMapper.builder().findAndAddModules().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private final BlockingQueue<JsonNode> received = new LinkedBlockingQueue<>();
  private final HttpServer server;

  WebhookChecks(int port) throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    server.createContext("/", exchange -> {
      try (exchange) {
        received.add(JSON.readTree(exchange.getRequestBody()));
        exchange.sendResponseHeaders(204, -1);
      }
    });
    server.start();
  }

  /** Waits for every documented type, and returns the first of each as its generated class. */
  Map<String, Object> awaitEveryType(String url, String opening) throws Exception {
    var api = JSON.readTree(URI.create(url + "/openapi.json").toURL().openStream());
    var missing = new TreeSet<>(api.get("webhooks").propertyNames());
    var events = new HashMap<String, Object>();
    while (!missing.isEmpty()) {
      var event = received.poll(Checks.PATIENCE.toSeconds(), TimeUnit.SECONDS);
      if (event == null) {
        throw new AssertionError("no webhook of the types " + missing);
      }
      if (!event.at("/data/opening").asString().equals(opening)) {
        continue;
      }
      var type = event.get("type").asString();
      var content = api.requiredAt("/webhooks/" + type + "/post/requestBody/content");
      var schema = content.required("application/cloudevents+json").get("schema");
      requireFields(api, schema, event);
      var model = schema.get("$ref").asString().replace("#/components/schemas/", "org.openapitools.client.model.");
      events.putIfAbsent(type, JSON.treeToValue(event, Class.forName(model)));
      missing.remove(type);
    }
    return events;
  }

  /** Jackson does not notice that a required field is missing. */
  private static void requireFields(JsonNode api, JsonNode schema, JsonNode value) {
    if (schema.has("$ref")) {
      requireFields(api, api.requiredAt(schema.get("$ref").asString().substring(1)), value);
    }
    schema.path("allOf").forEach(part -> requireFields(api, part, value));
    for (var name : schema.path("required")) {
      requireFields(api, schema.get("properties").get(name.asString()), value.required(name.asString()));
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
