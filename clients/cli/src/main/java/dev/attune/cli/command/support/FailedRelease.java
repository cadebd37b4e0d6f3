package dev.attune.cli.command.support;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The last release of a change request, if it failed. The request is then approved again, and the server stores the outcome in its note.
 *
 * @param outcome {@code refused}, {@code stopped} or {@code undone}. Earlier versions have stored {@code rolled back} for the last two
 * @param detail the rollout and the reason, as they follow the outcome in a sentence
 */
public record FailedRelease(String outcome, String detail) {
    private static final Pattern NOTE = Pattern.compile(
            "(?:(?<rollout>rollout \\d+) )?(?<end>refused|stopped|undone|aborted|rolled back)(?<reason>: .*)?",
            Pattern.DOTALL);

    /** @param note null if the change has none */
    public static Optional<FailedRelease> find(String state, @Nullable String note) {
        Matcher parts = NOTE.matcher(Objects.toString(note, ""));
        if (!state.equals("APPROVED") || !parts.matches()) return Optional.empty();
        String rollout = parts.group("rollout");
        return Optional.of(new FailedRelease(
                parts.group("end").replace("aborted", "refused"),
                (rollout == null ? "" : " in " + rollout) + Objects.toString(parts.group("reason"), "")));
    }

    public String describe() {
        return outcome + detail;
    }
}
