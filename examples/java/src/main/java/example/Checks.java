package example;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.openapitools.client.model.Problem;

/** The assertions of this example. */
final class Checks {
  /** A generous timeout, which only keeps a broken run from hanging. */
  static final Duration PATIENCE = Duration.ofMinutes(3);

  static void expect(Object expected, Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new AssertionError("expected " + expected + ", got " + actual);
    }
  }

  /** Expects usher to reject {@code request}, and returns the problem document. */
  static Problem refused(String type, Callable<?> request) throws Exception {
    try {
      throw new AssertionError("expected " + type + ", got " + request.call());
    } catch (Exception failure) {
      var problem = Clients.problemOf(failure);
      expect("urn:usher:problem:" + type, problem.getType());
      return problem;
    }
  }
}
