package dev.attune.services.write.gate;

import dev.attune.access.Verb;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.flags.Flag;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Excerpts;
import dev.attune.http.Accidents;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.flags.EvaluatedFlags;
import dev.attune.services.write.plan.NextContent;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Refuses to remove a flag that an application has evaluated in the last day. Blocks. */
final class FlagRemovalCheck {
    private static final long USED_MILLIS = Duration.ofDays(1).toMillis();
    private static final int NAMES_LENGTH_MAX = 300;

    private FlagRemovalCheck() {}

    /** @param content null if the file is deleted */
    static void run(FileSnapshot snapshot, @Nullable NextContent content, long nowMillis) {
        Coordinate file = snapshot.file();
        if (!file.file().equals(FlagSources.FILE) || snapshot.current() == 0) return;
        Set<String> removed = new HashSet<>();
        FlagFile.of(snapshot.parse(snapshot.readRelease(snapshot.current())))
                .ifPresent(before -> before.flags().stream().map(Flag::name).forEach(removed::add));
        if (content != null)
            FlagFile.of(content.parse())
                    .ifPresent(
                            after -> removed.removeIf(name -> after.find(name).isPresent()));
        if (removed.isEmpty()) return;

        SortedSet<String> flags = new TreeSet<>();
        SortedSet<String> users = new TreeSet<>();
        InstanceScope owner = new InstanceScope(file.environment(), file.application());
        for (KeyValue stored : snapshot.view().range(EvaluatedFlags.ofReaders(owner))) {
            EvaluatedFlags uses = EvaluatedFlags.decode(stored);
            for (EvaluatedFlags.Entry each : uses.listOwnedBy(file.application()))
                if (removed.contains(each.flag()) && nowMillis - each.lastMillis() < USED_MILLIS) {
                    flags.add(each.flag());
                    users.add(toVisibleName(file.environment(), uses.application()));
                }
        }
        if (!flags.isEmpty())
            Accidents.refuse(
                    WarningCode.FLAG_IN_USE,
                    "In the last day, " + join(users) + " evaluated " + join(flags)
                            + ". Without the flag, applications use the default in their code.");
    }

    private static String toVisibleName(String environment, String application) {
        return Accidents.findCaller()
                        .filter(caller -> caller.rights().allows(Verb.READ, environment, application, ""))
                        .isPresent()
                ? application
                : "another application";
    }

    private static String join(Set<String> names) {
        return Excerpts.truncate(String.join(", ", names), NAMES_LENGTH_MAX);
    }
}
