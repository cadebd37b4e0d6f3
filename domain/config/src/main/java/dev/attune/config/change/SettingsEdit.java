package dev.attune.config.change;

import dev.attune.config.record.Records;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * New settings for a file, which are stored when their change is released.
 *
 * @param before the settings that the edit was made on
 */
public record SettingsEdit(FileSettings before, FileSettings after) {
    /** Returns whether the edit changes who gets the file, or how it is parsed, validated or protected from promotions. */
    public boolean needsApproval() {
        return before.shared() != after.shared()
                || !before.schema().equals(after.schema())
                || !before.format().equals(after.format())
                || changesAlias()
                || changesServedType()
                || dropsEnvironmentKey();
    }

    /** Returns whether a promotion may overwrite keys that it had to leave alone. */
    public boolean dropsEnvironmentKey() {
        return !after.environmentKeys().containsAll(before.environmentKeys());
    }

    /** Returns whether the edit changes the additional name under which Nacos clients get the file. */
    public boolean changesAlias() {
        return !before.alias().equals(after.alias());
    }

    /** Returns whether the edit changes the type that Nacos clients get with the content. */
    public boolean changesServedType() {
        return !before.servedType().equals(after.servedType());
    }

    /** Returns one line for each setting that differs, such as {@code public: false -> true}. */
    public List<String> describe() {
        return Stream.of(
                        describe("public", FileSettings::shared),
                        describe("owner", FileSettings::owner),
                        describe("tags", FileSettings::tags),
                        describe("schema", FileSettings::schema),
                        describe("format", FileSettings::format),
                        describe("environmentKeys", FileSettings::environmentKeys))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> describe(String name, Function<FileSettings, Object> setting) {
        String old = Records.write(setting.apply(before)).toUtf8();
        String next = Records.write(setting.apply(after)).toUtf8();
        return old.equals(next) ? Optional.empty() : Optional.of(name + ": " + old + " -> " + next);
    }

    /** Returns the writes for the settings of a change. The overlays of a file share one. */
    public static List<Operation> planWrites(String environment, List<ChangeEdit> edits) {
        return plan(environment, edits, SettingsEdit::after);
    }

    /** Returns the writes that undo {@link #planWrites}. */
    public static List<Operation> planUndo(String environment, List<ChangeEdit> edits) {
        return plan(environment, edits, SettingsEdit::before);
    }

    private static List<Operation> plan(
            String environment, List<ChangeEdit> edits, Function<SettingsEdit, FileSettings> chosen) {
        Map<Bytes, Operation> writes = new LinkedHashMap<>();
        for (ChangeEdit each : edits) {
            SettingsEdit settings = each.settings();
            if (settings == null) continue;
            Bytes key = FileSettings.key(environment, each.application(), each.file());
            writes.put(key, Operation.Put.of(key, chosen.apply(settings).encode()));
        }
        return List.copyOf(writes.values());
    }
}
