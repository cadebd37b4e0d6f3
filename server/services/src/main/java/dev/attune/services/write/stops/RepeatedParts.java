package dev.attune.services.write.stops;

import dev.attune.api.rollouts.IntentAdvice;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.diff.StoppedEdit;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The parts of stopped edits that one write of a file repeats, and the messages about them. */
record RepeatedParts(String file, List<Entry> entries) {
    private static final int NAMED_MAX = 5;
    private static final int LINES_MAX = 10;

    /** @param known false if the edit's releases are gone, so that any change counts */
    record Entry(StoppedWrite stop, StoppedEdit.Repeat repeat, boolean known) {
        private String describe() {
            return repeat.action().name().toLowerCase(Locale.ROOT) + " `" + repeat.line() + "`";
        }
    }

    RepeatedParts retain(Predicate<Entry> condition) {
        return new RepeatedParts(file, entries.stream().filter(condition).toList());
    }

    RepeatedParts without(List<String> overrides) {
        return retain(each -> overrides.stream().noneMatch(name -> each.repeat.isNamedBy(name, file)));
    }

    List<String> listNames() {
        return entries.stream().map(each -> each.repeat.name(file)).distinct().toList();
    }

    /** Fails with {@code FAILED_PRECONDITION} if there is a part. */
    void requireNone() {
        // The option for an unknown edit would also release the known ones, so those come first.
        retain(Entry::known).requireNoneKnown();
        if (entries.isEmpty()) return;
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "This " + describeUnknown() + ". Make sure that the source "
                        + (entries.get(0).stop.kind() == StoppedWrite.Kind.EMERGENCY
                                ? "has its values. Then run apply or promote once with --undo-emergency "
                                : "no longer has that edit. Then run apply or promote once with --undo-rollback ")
                        + file + ".");
    }

    private void requireNoneKnown() {
        if (entries.isEmpty()) return;
        String advice = entries.get(0).stop.advice();
        String key = listNames().size() == 1 ? listNames().get(0) : "KEY";
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                switch (entries.get(0).stop.kind()) {
                    case ROLLOUT, OVERRIDDEN ->
                        "This would release the stopped value of " + describe()
                                + " (expected: a source without that edit, or --undo-rollback " + key + ")"
                                + (advice == null ? "" : ". " + IntentAdvice.describe(advice));
                    case UNDO, ROLLBACK ->
                        "This would release the undone value of " + describe()
                                + " (expected: a source without that edit, or --undo-rollback " + key + ")";
                    case EMERGENCY ->
                        "This would undo the emergency release of " + describe()
                                + " (expected: a source without that edit, or --undo-emergency " + key + ")";
                });
    }

    Optional<CodedWarning> toWarning() {
        return retain(Entry::known)
                .warnOfKnown()
                .or(() -> entries.stream().findFirst().map(first -> switch (first.stop.kind()) {
                    case ROLLOUT, OVERRIDDEN -> WarningCode.STOPPED_VALUE.with(describeUnknown());
                    case UNDO, ROLLBACK, EMERGENCY -> WarningCode.EMERGENCY_UNDONE.with(describeUnknown());
                }));
    }

    private Optional<CodedWarning> warnOfKnown() {
        return entries.stream().findFirst().map(first -> switch (first.stop.kind()) {
            case ROLLOUT, OVERRIDDEN -> WarningCode.STOPPED_VALUE.with("releases the stopped value of " + describe());
            case UNDO, ROLLBACK -> WarningCode.EMERGENCY_UNDONE.with("releases the undone value of " + describe());
            case EMERGENCY -> WarningCode.EMERGENCY_UNDONE.with("undoes the emergency release of " + describe());
        });
    }

    private String describeUnknown() {
        StoppedWrite stop = entries.get(0).stop;
        String edit = switch (stop.kind()) {
            case ROLLOUT, OVERRIDDEN -> "the stopped edit of " + file + " " + stop.origin();
            case UNDO, ROLLBACK -> "the edit of " + file + " that was undone " + stop.origin();
            case EMERGENCY -> "the emergency release of " + file + " " + stop.origin();
        };
        return "cannot be compared with " + edit + ", because one of its releases was purged or pruned";
    }

    private String describe() {
        StoppedWrite first = entries.get(0).stop;
        return join(listNames(), NAMED_MAX)
                + (first.file().file().equals(file) ? "" : " in " + first.file().file()) + " " + first.origin()
                + ": it "
                + join(entries.stream().map(Entry::describe).distinct().toList(), LINES_MAX);
    }

    private static String join(List<String> texts, int max) {
        return texts.stream().limit(max).collect(Collectors.joining(", "))
                + (texts.size() > max ? " and " + (texts.size() - max) + " more" : "");
    }
}
