package dev.attune.services.rollouts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.instances.InstanceRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PriorRejectionsTest {
    private static final String FILE = "app.yaml";
    private static final String REASON = "jwt.expiration: not a number";

    private InstanceRecord status = new InstanceRecord(
            InstanceRecord.Spec.of(InstanceSpec.of("a", "prod", "orders")),
            "n1",
            0,
            List.of(),
            Map.of(),
            List.of(),
            true,
            Map.of(),
            false);

    private final PriorRejections prior = new PriorRejections(new InstanceRegistry.Entry() {
        @Override
        public Optional<InstanceRecord> status() {
            return Optional.of(status);
        }

        @Override
        public void report(List<ClientFrame.FileState> states, List<String> readKeys) {}

        @Override
        public void offered(ConfigUpdate update) {}

        @Override
        public void left() {}
    });

    @BeforeEach
    void connect() {
        send(1);
    }

    @Test
    void sameReasonAsForTheCurrentRelease_abstainsInTheVoteAndAfterTheSwitch() {
        send(2);
        reportRejection(2);

        Answer vote = reject(Directive.Kind.PREPARE, REASON);
        send(3);
        reportRejection(3);
        Answer report = reject(Directive.Kind.COMMIT, REASON);

        assertThat(vote.kind()).isEqualTo(Answer.Kind.ACCEPTED);
        assertThat(vote.findAbstention()).contains("it already rejects the current release: " + REASON);
        assertThat(report.kind()).isEqualTo(Answer.Kind.APPLIED);
        assertThat(report.findAbstention()).isPresent();
    }

    @Test
    void anotherReason_keepsItsVeto() {
        send(2);
        reportRejection(2);

        assertThat(reject(Directive.Kind.PREPARE, "pool.size: negative").kind()).isEqualTo(Answer.Kind.REJECTED);
    }

    @Test
    void rejectionOnArrivalThatIsReportedBeforeTheDirective_keepsItsVeto() {
        send(2);
        reportRejection(2);

        assertThat(reject(Directive.Kind.COMMIT, REASON).kind()).isEqualTo(Answer.Kind.REJECTED);
    }

    @Test
    void rejectedReleaseThatWasRolledBack_doesNotExcuseASecondAttempt() {
        send(2);
        reportRejection(2);
        send(1);

        assertThat(reject(Directive.Kind.PREPARE, REASON).kind()).isEqualTo(Answer.Kind.REJECTED);
    }

    private void send(long release) {
        prior.beforeUpdate();
        status = status.withStatus(Map.of(FILE, release), status.states(), List.of());
    }

    private void reportRejection(long release) {
        status = status.withStatus(
                status.offered(), Map.of(FILE, new InstanceRecord.State(release, false, REASON)), List.of());
    }

    private Answer reject(Directive.Kind kind, String reason) {
        Directive directive = new Directive(kind, 7, 2, 10);
        prior.beforeDirective(directive);
        return prior.excuse(Answer.to(directive, Answer.Kind.REJECTED, reason));
    }
}
