package dev.attune.services.files;

import static java.util.Objects.requireNonNullElse;

import dev.attune.api.files.GrayRuleRequest;
import dev.attune.config.release.GrayDraft;
import dev.attune.model.config.Audience;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/** Converts the canary rule in the body of a request. */
public final class CanaryRuleReader {
    private static final SecureRandom RANDOM = new SecureRandom();

    private CanaryRuleReader() {}

    /** Returns the rule of a request. Fails with {@code INVALID_ARGUMENT}. */
    public static GrayDraft read(String name, GrayRuleRequest body) {
        return new GrayDraft(
                FileRequests.name("rule", name),
                FileRequests.checked(() -> toAudience(body)),
                body.position() == null ? -1 : Math.max(0, body.position()),
                readSalt(body));
    }

    private static String readSalt(GrayRuleRequest body) {
        String given = body.salt();
        if (given == null) return HexFormat.of().toHexDigits(RANDOM.nextLong());
        if (!given.matches("[0-9a-fA-F]{16}")) throw FileRequests.invalid("salt: malformed (expected: 16 hex digits)");
        return given;
    }

    private static Audience toAudience(GrayRuleRequest body) {
        double share = requireNonNullElse(body.percent(), 100.0);
        if (!(share >= 0 && share <= 100))
            throw new IllegalArgumentException("percent: " + share + " (expected: 0..100)");
        return new Audience(
                new LinkedHashSet<>(requireNonNullElse(body.applications(), List.of())),
                requireNonNullElse(body.addresses(), List.of()),
                requireNonNullElse(body.labels(), Map.of()),
                (int) Math.round(share * 100));
    }
}
