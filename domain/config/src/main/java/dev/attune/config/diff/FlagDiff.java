package dev.attune.config.diff;

import dev.attune.config.flags.Flag;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.flags.FlagKeys;
import dev.attune.config.flags.FlagWords;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows the differences of two contents by flag. It leaves those of any other file as they are. */
public final class FlagDiff {
    private static final KeyPatterns AUDIENCE = new KeyPatterns(List.of(".state", ".defaultVariant", ".targeting"));

    private final Optional<FlagFile> before;
    private final Optional<FlagFile> after;
    private final FlagKeys keys;

    /** A content is empty if the file does not exist. */
    public FlagDiff(String file, Bytes before, Bytes after, ParseLimits limits) {
        Document older = parse(file, before, limits);
        Document newer = parse(file, after, limits);
        this.before = Optional.ofNullable(older).flatMap(FlagFile::of);
        this.after = Optional.ofNullable(newer).flatMap(FlagFile::of);
        this.keys = new FlagKeys(older, newer);
    }

    private static @Nullable Document parse(String file, Bytes content, ParseLimits limits) {
        return file.equals(FlagFileValidator.FILE) ? Document.storedOrBinary(file, Format.JSON, content, limits) : null;
    }

    public FlagKeys keys() {
        return keys;
    }

    /** Returns whether both contents are in flagd's format, and only flags were switched off. */
    public boolean onlySwitchesOff() {
        return before.isPresent() && after.isPresent() && after.get().onlySwitchesOff(before.get(), List.of());
    }

    /** Replaces the keys that decide who gets a flag by one entry, which says what the flag serves. A new or removed flag has only that entry. */
    public List<KeyDiff.Entry> summarize(List<KeyDiff.Entry> entries) {
        Map<String, KeyDiff.Entry> flags = new LinkedHashMap<>();
        for (String name : keys.names()) {
            KeyDiff.Entry entry =
                    new KeyDiff.Entry(FlagKeys.toKey(name), describe(before, name), describe(after, name));
            if (!Objects.equals(entry.before(), entry.after())) flags.put(name, entry);
        }
        List<KeyDiff.Entry> shown = new ArrayList<>(flags.values());
        for (KeyDiff.Entry each : entries) {
            KeyDiff.Entry flag = keys.findFlag(each.key()).map(flags::get).orElse(null);
            if (flag == null
                    || (flag.before() != null
                            && flag.after() != null
                            && !AUDIENCE.matches(each.key().substring(flag.key().length())))) shown.add(each);
        }
        return shown;
    }

    private static @Nullable String describe(Optional<FlagFile> file, String name) {
        Optional<Flag> flag = file.flatMap(each -> each.find(name));
        return flag.map(FlagWords::summarize).orElse(null);
    }
}
