package dev.attune.openfeature;

import dev.attune.client.config.FlagTexts;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.flags.Bucketing;
import dev.attune.model.flags.CompiledFlag;
import dev.attune.model.flags.CompiledFlags;
import dev.attune.model.flags.FlagOrigin;
import dev.attune.model.flags.FlagVersion;
import dev.openfeature.sdk.ImmutableMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The flags of an application: its own, and the shared ones with other names. Thread-safe. */
final class ServedFlags {
    static final ServedFlags NONE = new ServedFlags();

    private final Map<String, ServedFlag> flags = new HashMap<>();
    private final List<String> unreadableFiles = new ArrayList<>();
    private final String missingFiles;

    private ServedFlags() {
        missingFiles = "";
    }

    /** Compiles the files. Changes nothing in the previous flags. */
    ServedFlags(FlagTexts texts, ServedFlags previous) {
        missingFiles = texts.describeMissing();
        String environment = texts.environment() + "/";
        add(environment + texts.application(), texts.own(), FlagOrigin.OWN, texts.ownRelease(), previous);
        add(
                environment + FlagSources.SHARED_APPLICATION,
                texts.shared(),
                FlagOrigin.SHARED,
                texts.sharedRelease(),
                previous);
    }

    private void add(
            String owner, @Nullable String text, FlagOrigin origin, FlagTexts.Source source, ServedFlags previous) {
        if (text == null) return;
        String address = owner + "/" + FlagSources.FILE;
        CompiledFlags file;
        try {
            file = CompiledFlags.compile(JsonText.parse(text), Bucketing.CURRENT, name -> !flags.containsKey(name));
        } catch (IllegalArgumentException e) {
            unreadableFiles.add(address + ": " + e.getMessage() + ".");
            return;
        }
        boolean hasMasks = text.contains(MaskedSecrets.MASK);
        IdentityHashMap<Map<String, ?>, ImmutableMetadata> converted = new IdentityHashMap<>();
        for (CompiledFlag flag : file.flags().values()) {
            ServedFlag former = previous.flags.get(flag.name());
            flags.put(
                    flag.name(),
                    new ServedFlag(
                            flag,
                            new FlagVersion(flag.name(), origin, source.overlay(), source.number(), flag.digest()),
                            converted.computeIfAbsent(flag.metadata(), ServedFlags::convert),
                            hasMasks && file.isMasked(flag)
                                    ? MaskedSecrets.describe("Flag " + flag.name(), address) + "."
                                    : null,
                            former == null ? new CopyOnWriteArrayList<>() : former.types()));
        }
    }

    private static ImmutableMetadata convert(Map<String, ?> metadata) {
        ImmutableMetadata.ImmutableMetadataBuilder builder = ImmutableMetadata.builder();
        metadata.forEach((key, value) -> {
            if (value instanceof String text) builder.addString(key, text);
            else if (value instanceof Boolean truth) builder.addBoolean(key, truth);
            else if (value instanceof Integer number) builder.addInteger(key, number);
            else if (value instanceof Long number) builder.addLong(key, number);
            else if (value instanceof Double number) builder.addDouble(key, number);
        });
        return builder.build();
    }

    @Nullable ServedFlag find(String name) {
        return flags.get(name);
    }

    /** Says that a flag does not exist, and which files are missing or unreadable. */
    String describeMissing(String name) {
        return ("There is no flag " + name + (missingFiles.isEmpty() ? ". " : ": " + missingFiles + ". ")
                        + String.join(" ", unreadableFiles))
                .strip();
    }

    /** Returns what keeps the application from using these flags, in a fixed order. */
    Set<String> listProblems() {
        Set<String> problems = new TreeSet<>(unreadableFiles);
        flags.values().forEach(flag -> flag.findProblem().ifPresent(problems::add));
        return problems;
    }

    /** Returns the flags that differ from the previous ones, or exist only in one of both. */
    List<String> findChanged(ServedFlags previous) {
        Set<String> names = new TreeSet<>(flags.keySet());
        names.addAll(previous.flags.keySet());
        names.removeIf(name -> {
            ServedFlag now = flags.get(name);
            ServedFlag former = previous.flags.get(name);
            return now != null && former != null && now.compiled().isSameAs(former.compiled());
        });
        return List.copyOf(names);
    }
}
