package dev.attune.services.delivery.votes;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.instances.ParticipantReport;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.rollout.Answer;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.files.FileRequests;
import dev.attune.services.instances.InstanceJson;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the report of an HTTP participant. An invalid report fails with {@code INVALID_ARGUMENT}. */
final class ParticipantReportReader {
    // A participant over HTTP is never restarted.
    private static final List<Answer.Kind> KINDS = Arrays.stream(Answer.Kind.values())
            .filter(kind -> kind != Answer.Kind.RESTART_NEEDED)
            .toList();

    private ParticipantReportReader() {}

    static List<ClientFrame.FileState> readStates(ParticipantReport report) {
        return FileRequests.checked(() -> orEmpty(report.files()).stream()
                .map(ParticipantReportReader::toState)
                .toList());
    }

    /** Returns the response to a directive, if the report has one. */
    static Optional<Answer> readAnswer(ParticipantReport report, List<ClientFrame.FileState> states) {
        return Optional.ofNullable(report.answer()).map(vote -> FileRequests.checked(() -> toAnswer(vote, states)));
    }

    private static ClientFrame.FileState toState(ParticipantReport.FileState file) {
        KeyReport keys = file.keys() == null
                ? null
                : new KeyReport(
                        file.keys().stream()
                                .map(ParticipantReportReader::toStatus)
                                .toList(),
                        List.of(),
                        0);
        return new ClientFrame.FileState(
                require("file", file.file()), file.release(), file.applied(), orEmpty(file.reason()), keys);
    }

    private static KeyStatus toStatus(ParticipantReport.Key status) {
        String key = orEmpty(status.key());
        if (key.isEmpty()) throw FileRequests.invalid("key: missing (expected: a key or a file name)");
        return new KeyStatus(key, InstanceJson.parseEffect(status.effect()), orEmpty(status.detail()));
    }

    private static Answer toAnswer(ParticipantReport.Vote vote, List<ClientFrame.FileState> files) {
        Answer.Kind kind = KINDS.stream()
                .filter(each -> each.name().equalsIgnoreCase(vote.kind()))
                .findFirst()
                .orElseThrow(() -> FileRequests.invalid("kind: not understood (expected: one of " + KINDS + ")"));
        if (kind != Answer.Kind.APPLIED) return new Answer(kind, vote.rollout(), vote.step(), orEmpty(vote.reason()));
        List<KeyStatus> keys = new ArrayList<>();
        for (ClientFrame.FileState each : files)
            if (each.keys() != null) keys.addAll(each.keys().changed());
        return new Answer(kind, vote.rollout(), vote.step(), Answer.describeInactive(keys));
    }

    private static <T> T require(String name, @Nullable T value) {
        if (value == null) throw FileRequests.invalid(name + ": missing (expected: a value)");
        return value;
    }
}
