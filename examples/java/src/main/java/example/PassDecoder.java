package example;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.Ed25519Verifier;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.net.URL;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import org.springframework.security.oauth2.core.DelegatingOAuth2TokenValidator;
import org.springframework.security.oauth2.jwt.JwtAudienceValidator;
import org.springframework.security.oauth2.jwt.JwtClaimValidator;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

/** Verifies usher's passes for Spring Security, whose own decoders do not support EdDSA. */
public final class PassDecoder {
  private static final int TIMEOUT_MS = 10_000;
  /** Spring's default of 60 s would double the life of a pass. */
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

  /** A decoder that accepts only the passes of {@code opening}. It caches the keys for five minutes. */
  public static JwtDecoder create(URL jwks, String issuer, String opening, Clock clock) {
    var retriever = new DefaultResourceRetriever(TIMEOUT_MS, TIMEOUT_MS);
    var keys = JWKSourceBuilder.create(jwks, retriever).refreshAheadCache(false).build();
    var expiry = new JwtTimestampValidator(CLOCK_SKEW);
    expiry.setClock(clock);
    var decoder = new NimbusJwtDecoder(new EdDsaProcessor(keys));
    decoder.setJwtValidator(new DelegatingOAuth2TokenValidator<>(
        expiry,
        new JwtClaimValidator<>("exp", Objects::nonNull),
        new JwtIssuerValidator(issuer),
        new JwtAudienceValidator(opening)));
    return decoder;
  }

  /** Checks the signature. The superclass rejects unsigned and encrypted tokens. */
  private static final class EdDsaProcessor extends DefaultJWTProcessor<SecurityContext> {
    private final JWKSource<SecurityContext> keys;

    EdDsaProcessor(JWKSource<SecurityContext> keys) {
      this.keys = keys;
    }

    @Override
    public JWTClaimsSet process(SignedJWT pass, SecurityContext context) throws BadJOSEException, JOSEException {
      if (!JWSAlgorithm.EdDSA.equals(pass.getHeader().getAlgorithm())) {
        throw new BadJOSEException("The algorithm is not EdDSA");
      }
      try {
        for (var key : keys.get(new JWKSelector(JWKMatcher.forJWSHeader(pass.getHeader())), context)) {
          if (pass.verify(new Ed25519Verifier(key.toOctetKeyPair()))) {
            return pass.getJWTClaimsSet();
          }
        }
      } catch (ParseException | RateLimitReachedException rejected) {
        // Unknown key ids exhaust the limit on reloading keys. That is a 401, not a server error.
        throw new BadJOSEException("Malformed claims or unknown key", rejected);
      }
      throw new BadJOSEException("Invalid signature or unknown key");
    }
  }
}
