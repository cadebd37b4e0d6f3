package dev.attune.services.bake;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.util.StdConverter;
import dev.attune.api.ApiValues;
import dev.attune.api.overview.HarmList;
import dev.attune.api.rollouts.IntentAdvice;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.health.compare.Harm;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.WorkKind;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The newest finding of an application's bake time.
 *
 * @param foundMillis in epoch milliseconds
 * @param suspects oldest first
 * @param remark a sentence, such as why nothing was undone automatically; empty for none
 * @param announced whether storing it is an event
 */
public record HarmReport(
        String environment,
        String application,
        State state,

        @JsonSerialize(converter = ToStored.class) @JsonDeserialize(converter = FromStored.class)
        Harm harm,

        long foundMillis,
        List<Suspect> suspects,
        String remark,
        List<HarmList.Point> chart,
        boolean announced) {
    public static final KeyRange ALL = KeyRange.prefix(SystemKeys.of("harm/"));

    private static final int SUSPECTS_SHOWN = 3;

    static final class ToStored extends StdConverter<Harm, StoredHarm> {
        @Override
        public StoredHarm convert(Harm harm) {
            return StoredHarm.of(harm);
        }
    }

    static final class FromStored extends StdConverter<StoredHarm, Harm> {
        @Override
        public Harm convert(StoredHarm stored) {
            return stored.toHarm();
        }
    }

    /** The states of a finding. The names are stored. */
    public enum State {
        WORSE,
        /** All suspects are undone, and the application has two minutes to recover. */
        UNDONE,
        NOT_RECOVERED,
        RECOVERED;

        /** Returns the name in the API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * A write that took effect before the harm began.
     *
     * @param undoCommand empty if there is none
     * @param undoneBy empty while it is in effect
     * @param mayBeIntended whether it was undone automatically for harm that {@code --intended} excuses
     */
    public record Suspect(
            long write,
            long timeMillis,
            String author,
            List<String> keys,
            int moreKeys,
            String undoCommand,
            boolean undoable,
            String undoneBy,
            boolean mayBeIntended) {

        private String describe() {
            String names = String.join(", ", keys) + (moreKeys > 0 ? " and " + moreKeys + " more" : "");
            return "write " + write + " by " + author + (keys.isEmpty() ? "" : " (" + names + ")");
        }
    }

    /** Returns the key of an application's report, or the prefix of an environment's reports. */
    public static Bytes key(InstanceScope scope) {
        return ALL.start().concat(Bytes.utf8(scope.toPrefix()));
    }

    public static HarmReport decode(KeyValue stored) {
        return Records.read(stored.value(), HarmReport.class);
    }

    /** Returns the finding in one sentence. It says "since", because only the order of events is known. */
    public String describe() {
        String name = environment + "/" + application;
        return switch (state) {
            case WORSE, UNDONE -> name + " is worse since " + describeSuspects() + ": " + harm.describe() + ".";
            case NOT_RECOVERED -> name + " has not recovered after an undo: " + harm.describe() + ".";
            case RECOVERED -> name + " has recovered.";
        };
    }

    /** Returns what to do. */
    public String advise() {
        String name = environment + "/" + application;
        String advice = switch (state) {
            case WORSE -> adviseUndo().orElse("To see what has changed, run: attune history " + name);
            case UNDONE -> describeUndo() + " Attune reports whether the application recovers." + adviseRepetition();
            case NOT_RECOVERED ->
                (harm.instances().isEmpty() ? "It needs" : "These instances need")
                        + " a restart, or there is another cause. "
                        + adviseUndo().orElse("To see what has changed, run: attune history " + name);
            case RECOVERED ->
                suspects.isEmpty()
                        ? ""
                        : "It was worse since " + describeSuspects() + ": " + harm.describe() + "."
                                + adviseRepetition();
        };
        boolean hasTemplate = harm.symptom() == Symptom.NEW_ERROR && state != State.RECOVERED;
        return ((hasTemplate ? "To read the error, run attune metrics templates  " + name + ". " : "") + remark + " "
                        + advice)
                .strip()
                .replace("  ", " ");
    }

    private String describeSuspects() {
        int older = suspects.size() - SUSPECTS_SHOWN;
        return suspects.stream().skip(Math.max(0, older)).map(Suspect::describe).collect(Collectors.joining(" and "))
                + (older > 0 ? ", which followed " + older + " more" : "");
    }

    private String describeUndo() {
        List<String> names = suspects.stream().map(Suspect::undoneBy).distinct().toList();
        return (suspects.size() == 1 ? "The write was" : "The writes were") + " undone by "
                + String.join(" and ", names) + ".";
    }

    private String adviseRepetition() {
        return suspects.stream()
                .flatMap(each -> findRepeatCommand(each).stream())
                .findFirst()
                .map(command -> " " + IntentAdvice.describe(command))
                .orElse("");
    }

    private Optional<String> findRepeatCommand(Suspect suspect) {
        if (suspect.mayBeIntended && !suspect.undoneBy.isEmpty())
            return Optional.of(IntentAdvice.repeatWrite(environment, suspect.write));
        return Optional.of(IntentAdvice.retestWrite(environment, suspect.write))
                .filter(any -> suspect.undoneBy.equals(WriteRecord.UNDO_AUTHOR) && suspect.undoable);
    }

    private Optional<String> adviseUndo() {
        List<String> commands = new ArrayList<>(suspects.stream()
                .filter(each -> each.undoneBy.isEmpty() && !each.undoCommand.isEmpty())
                .map(Suspect::undoCommand)
                .toList());
        Collections.reverse(commands);
        if (commands.isEmpty()) return Optional.empty();
        return Optional.of((suspects.size() == 1 ? "To undo it, run: " : "To undo the writes, newest first, run: ")
                + String.join("; ", commands.subList(0, Math.min(SUSPECTS_SHOWN, commands.size()))));
    }

    public HarmList.Entry toEntry() {
        return new HarmList.Entry(
                application,
                state.word(),
                ApiValues.time(foundMillis),
                harm.describe(),
                harm.symptom().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                harm.kind() == WorkKind.REQUESTS ? null : harm.kind().name().toLowerCase(Locale.ROOT),
                ApiValues.emptyToNull(remark),
                suspects.stream()
                        .map(each -> new HarmList.Suspect(
                                each.write,
                                ApiValues.time(each.timeMillis),
                                each.author,
                                each.keys,
                                ApiValues.positiveOrNull(each.moreKeys),
                                ApiValues.emptyToNull(each.undoCommand),
                                each.undoable,
                                ApiValues.emptyToNull(each.undoneBy),
                                findRepeatCommand(each).orElse(null)))
                        .toList(),
                chart);
    }
}
