package dev.attune.model;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Distinguishes the identity tokens of workloads, which rotate, from Attune's own tokens. It verifies nothing. */
public final class TokenForms {
    private static final Pattern JWT = Pattern.compile("ey[A-Za-z0-9_-]++\\.([A-Za-z0-9_-]++)\\.[A-Za-z0-9_-]*+");
    private static final Pattern IDENTITY = Pattern.compile("\"(iss|sub)\"\\s*+:\\s*+\"([^\"]*+)\"");

    private TokenForms() {}

    /** Returns whether a token has the form of a JSON Web Token. */
    public static boolean isJwt(String token) {
        return token.startsWith("ey") && JWT.matcher(token).matches();
    }

    /**
     * Returns the part of a token that survives rotation: the issuer and subject of a JSON Web Token, or else the whole
     * token.
     */
    public static String toStableForm(String token) {
        Matcher parts = JWT.matcher(token);
        // No Base64 text has this length.
        if (!parts.matches() || parts.group(1).length() % 4 == 1) return token;
        String claims = new String(Base64.getUrlDecoder().decode(parts.group(1)), StandardCharsets.UTF_8);
        List<String> identity = IDENTITY.matcher(claims)
                .results()
                .map(each -> each.group(1) + "=" + each.group(2))
                .sorted()
                .toList();
        return identity.isEmpty() ? token : String.join("\n", identity);
    }
}
