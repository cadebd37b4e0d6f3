package dev.attune.rollout.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SharedFailuresTest {
    private static final Directive FIRST = new Directive(Directive.Kind.COMMIT, 1, 2, 10);
    private static final Directive SECOND = new Directive(Directive.Kind.COMMIT, 2, 2, 11);

    private final SharedFailures failures = new SharedFailures();

    @ParameterizedTest
    @CsvSource({
        "a: broken, false, true",
        "b: too large, false, false",
        "b: undone with the rest: broken, true, true",
        "a: broken, true, false"
    })
    void failureWithTheCauseOfAnEarlierRelease_isAskedAgainOnce(String reason, boolean byStatus, boolean repeats) {
        assertThat(fail(FIRST, false, "a: broken")).isEmpty();
        assertThat(fail(SECOND, byStatus, reason).isPresent()).isEqualTo(repeats);
        assertThat(failures.isOpen(SECOND)).isEqualTo(repeats);
        if (repeats) assertThat(fail(SECOND, byStatus, reason)).isEmpty();
    }

    @Test
    void rollback_endsTheRepeat() {
        fail(FIRST, false, "a: broken");
        assertThat(fail(SECOND, false, "a: broken")).contains(SECOND);
        failures.asked(new Directive(Directive.Kind.REVERT, 2, 3, 12), false);
        assertThat(failures.isOpen(SECOND)).isFalse();
    }

    private Optional<Directive> fail(Directive directive, boolean byStatus, String reason) {
        failures.asked(directive, byStatus);
        return failures.findRepeat(Answer.to(directive, Answer.Kind.FAILED, reason));
    }
}
