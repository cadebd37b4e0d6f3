package dev.attune.health.flags;

import java.util.Locale;

/**
 * How the users of a variant fare, compared with those of the other variants.
 *
 * @param users the sampled users of the variant
 * @param failingUsers those of them who had a failure
 * @param harm the figures in words; empty unless it is worse
 */
public record VariantVerdict(Result result, int users, int failingUsers, String harm) {
    /** The results, the most important first. */
    public enum Result {
        WORSE,
        NO_HARM_SEEN,
        TOO_FEW_USERS;

        /** Returns the name in the API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public boolean isWorse() {
        return result == Result.WORSE;
    }
}
