package dev.attune.services.instances.bake;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.attune.api.ApiValues;
import dev.attune.api.overview.HarmList;
import dev.attune.api.rollouts.IntentAdvice;
import dev.attune.api.rollouts.ProtectedWrites;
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
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.util.StdConverter;

/**
 * The newest finding of an application's bake time.
 *
 * @param foundMillis in epoch milliseconds
 * @param suspects oldest first
 * @param others the other recent writes, and the former suspects that were cleared; oldest first. Earlier versions store none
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
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Suspect> others,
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
     * A recent write or tuning step.
     *
     * @param undoCommand empty if there is none
     * @param undoneBy empty while it is in effect
     * @param mayBeIntended whether it was undone automatically for harm that {@code --intended} excuses
     * @param cleared whether it was probably not the cause, because the harm outlasted its undo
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
            boolean mayBeIntended,
            boolean cleared) {

        public Suspect clear() {
            return new Suspect(write, timeMillis, author, keys, moreKeys, undoCommand, undoable, undoneBy, false, true);
        }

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
            case WORSE, UNDONE -> name + " is worse since " + describe(suspects) + ": " + harm.describe() + ".";
            case NOT_RECOVERED -> name + " has not recovered after an undo: " + harm.describe() + ".";
            case RECOVERED ->
                isCleared()
                        ? name + " has recovered, but too late for the undo to be the reason."
                        : name + " has recovered.";
        };
    }

    private boolean isCleared() {
        return !suspects.isEmpty() && suspects.stream().allMatch(Suspect::cleared);
    }

    /** Returns what to do. The command that is most likely needed comes last, where no period follows it. */
    public String advise() {
        String name = environment + "/" + application;
        List<String> sentences = new ArrayList<>();
        if (harm.symptom() == Symptom.NEW_ERROR && state != State.RECOVERED)
            sentences.add("To read the error, run attune metrics templates " + name + ".");
        if (state == State.RECOVERED && !suspects.isEmpty() && !isCleared())
            sentences.add("It was worse since " + describe(suspects) + ": " + harm.describe() + ".");
        boolean awaitsRefresh = remark.startsWith(ProtectedWrites.MUST_REFRESH);
        if (state == State.UNDONE)
            sentences.add(describeUndo() + (awaitsRefresh ? "" : " Attune reports whether the application recovers."));
        listAll()
                .filter(Suspect::cleared)
                .forEach(each -> sentences.add(
                        "Write " + each.write + " was probably not the cause, because the harm outlasted its undo."));
        if (state == State.NOT_RECOVERED && !awaitsRefresh)
            sentences.add(
                    isCleared()
                            ? "If no other cause is found, a restart may help."
                            : (harm.instances().isEmpty() ? "It needs" : "These instances need")
                                    + " a restart, or there is another cause.");
        if (!remark.isEmpty()) sentences.add(remark);
        List<Suspect> inEffect = others.stream().filter(each -> !each.cleared).toList();
        if (!inEffect.isEmpty()) sentences.add("Other recent changes: " + describe(inEffect) + ".");
        sentences.add(String.join(". ", listCommands(name)));
        return String.join(" ", sentences).strip();
    }

    private Stream<Suspect> listAll() {
        return Stream.concat(suspects.stream(), others.stream()).sorted(Comparator.comparingLong(Suspect::write));
    }

    private List<String> listCommands(String name) {
        List<String> commands = new ArrayList<>();
        if (state == State.WORSE || state == State.NOT_RECOVERED)
            commands.add(adviseUndo(state == State.WORSE ? suspects : listAll().toList())
                    .orElse("To see what has changed, run: attune history " + name));
        listAll()
                .forEach(each -> findRepeatCommand(each)
                        .ifPresent(command -> commands.add(
                                each.cleared
                                        ? "To bring write " + each.write + " back, run: " + command
                                        : IntentAdvice.describe(command))));
        return commands;
    }

    private static String describe(List<Suspect> writes) {
        int older = writes.size() - SUSPECTS_SHOWN;
        return writes.stream().skip(Math.max(0, older)).map(Suspect::describe).collect(Collectors.joining(" and "))
                + (older > 0 ? ", which followed " + older + " more" : "");
    }

    private String describeUndo() {
        List<String> names = suspects.stream().map(Suspect::undoneBy).distinct().toList();
        return (suspects.size() == 1 ? "The write was" : "The writes were") + " undone by "
                + String.join(" and ", names) + ".";
    }

    private Optional<String> findRepeatCommand(Suspect suspect) {
        if (suspect.mayBeIntended && !suspect.undoneBy.isEmpty())
            return Optional.of(IntentAdvice.repeatWrite(environment, suspect.write));
        return Optional.of(IntentAdvice.retestWrite(environment, suspect.write))
                .filter(any -> suspect.undoneBy.equals(WriteRecord.UNDO_AUTHOR) && suspect.undoable);
    }

    private Optional<String> adviseUndo(List<Suspect> writes) {
        List<Suspect> undoable = writes.reversed().stream()
                .filter(each -> each.undoneBy.isEmpty() && !each.cleared && !each.undoCommand.isEmpty())
                .limit(SUSPECTS_SHOWN)
                .toList();
        if (undoable.isEmpty()) return Optional.empty();
        String lead = undoable.size() > 1
                ? "To undo the writes, newest first, run: "
                : listAll().count() == 1
                        ? "To undo it, run: "
                        : "To undo write " + undoable.getFirst().write + ", run: ";
        return Optional.of(lead + undoable.stream().map(Suspect::undoCommand).collect(Collectors.joining("; ")));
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
                suspects.stream().map(this::toEntry).toList(),
                others.stream().map(this::toEntry).toList(),
                chart);
    }

    private HarmList.Suspect toEntry(Suspect write) {
        return new HarmList.Suspect(
                write.write,
                ApiValues.time(write.timeMillis),
                write.author,
                write.keys,
                ApiValues.positiveOrNull(write.moreKeys),
                ApiValues.emptyToNull(write.undoCommand),
                write.undoable,
                ApiValues.emptyToNull(write.undoneBy),
                findRepeatCommand(write).orElse(null),
                write.cleared);
    }
}
