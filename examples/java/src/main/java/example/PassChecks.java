package example;

import static example.Checks.expect;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jwt.SignedJWT;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Base64;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;

/** Checks that PassDecoder accepts a real pass, and rejects others with the exception that becomes a 401. */
final class PassChecks {
  static void run(String url, String opening, String ticket, String pass) throws Exception {
    var jwks = URI.create(url + "/.well-known/jwks.json").toURL();
    var issued = Clock.fixed(SignedJWT.parse(pass).getJWTClaimsSet().getIssueTime().toInstant(), ZoneOffset.UTC);
    var decoder = PassDecoder.create(jwks, "usher", opening, issued);
    var visitor = decoder.decode(pass);
    expect(ticket, visitor.getSubject());
    expect(4L, visitor.getClaim("max_seats"));

    rejects(PassDecoder.create(jwks, "usher", "another-opening", issued), pass);
    rejects(PassDecoder.create(jwks, "another-issuer", opening, issued), pass);
    rejects(PassDecoder.create(jwks, "usher", opening, Clock.offset(issued, Duration.ofSeconds(66))), pass);
    var parts = pass.split("\\.");
    var claims = new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8);
    rejects(decoder, parts[0] + "." + encode(claims.replace(ticket, "another-ticket")) + "." + parts[2]);
    rejects(decoder, encode("{\"alg\":\"none\"}") + "." + parts[1] + ".");
    rejects(decoder, encode("{\"alg\":\"HS256\"}") + "." + parts[1] + "." + parts[2]);
    for (int key = 0; key < 4; key++) {
      rejects(decoder, encode("{\"alg\":\"EdDSA\",\"kid\":\"unknown-" + key + "\"}") + "." + parts[1] + "." + parts[2]);
    }
    expect(ticket, decoder.decode(pass).getSubject());
  }

  private static String encode(String json) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(UTF_8));
  }

  private static void rejects(JwtDecoder decoder, String token) {
    try {
      decoder.decode(token);
    } catch (BadJwtException expected) {
      return;
    }
    throw new AssertionError("accepted " + token);
  }
}
