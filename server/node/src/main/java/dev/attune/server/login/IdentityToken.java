package dev.attune.server.login;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.attune.http.IdentityTokenException;
import dev.attune.services.auth.TrustRule;
import dev.attune.services.auth.VerifiedWorkload;
import java.security.Key;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A workload's JSON Web Token. Its claims count only after {@link #isSignedBy}. Every refusal is an {@link IdentityTokenException}. */
record IdentityToken(SignedJWT jwt, JWTClaimsSet claims) {
    // A new token is used at once, so the issuer's clock may be ahead. Tokens are renewed long before they expire.
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    static IdentityToken parse(String text) {
        try {
            SignedJWT jwt = SignedJWT.parse(text);
            JWSAlgorithm algorithm = jwt.getHeader().getAlgorithm();
            if (!JWSAlgorithm.Family.RSA.contains(algorithm) && !JWSAlgorithm.Family.EC.contains(algorithm))
                throw new IdentityTokenException("is signed with " + algorithm
                        + " (expected: RS256, PS256, ES256 or their 384 and 512 variants)");
            return new IdentityToken(jwt, jwt.getJWTClaimsSet());
        } catch (ParseException e) {
            throw new IdentityTokenException("is not a signed JSON Web Token");
        }
    }

    /** Returns whether the issuer may have signed this token with a key that is newer than these. */
    boolean mayNeedNewerKey(TrustRule.IssuerKeys keys) {
        return jwt.getHeader().getKeyID() == null || select(keys).isEmpty();
    }

    boolean isSignedBy(TrustRule.IssuerKeys keys) {
        try {
            for (Key key : select(keys))
                if (jwt.verify(new DefaultJWSVerifierFactory().createJWSVerifier(jwt.getHeader(), key))) return true;
            return false;
        } catch (JOSEException e) {
            return false;
        }
    }

    private List<Key> select(TrustRule.IssuerKeys keys) {
        try {
            List<JWK> all = new ArrayList<>(JWKSet.parse(keys.jwks()).getKeys());
            if (keys.externalJwks() != null)
                all.addAll(JWKSet.parse(keys.externalJwks()).getKeys());
            var source = new ImmutableJWKSet<SecurityContext>(new JWKSet(all));
            return new JWSVerificationKeySelector<>(jwt.getHeader().getAlgorithm(), source)
                    .selectJWSKeys(jwt.getHeader(), null);
        } catch (ParseException | JOSEException e) {
            throw new IllegalStateException("The stored keys were valid when they were fetched", e);
        }
    }

    /** Returns the holder if the token is valid at this time. */
    VerifiedWorkload toWorkload(Instant now) {
        if (claims.getExpirationTime() == null || claims.getSubject() == null)
            throw new IdentityTokenException("has no expiry time or no subject");
        Instant expiry = claims.getExpirationTime().toInstant();
        if (!now.isBefore(expiry))
            throw new IdentityTokenException(
                    "expired at " + expiry
                            + ". Clients follow a token file that is renewed. On GitHub Actions, set ATTUNE_GITHUB_AUDIENCE instead");
        if (claims.getNotBeforeTime() != null
                && claims.getNotBeforeTime().toInstant().isAfter(now.plus(CLOCK_SKEW)))
            throw new IdentityTokenException(
                    "is not valid before " + claims.getNotBeforeTime().toInstant());
        return new VerifiedWorkload(
                claims.getIssuer(),
                claims.getSubject(),
                claims.getAudience(),
                expiry.toEpochMilli(),
                claims.getClaims());
    }
}
