package dev.attune.model.config;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.text.TextFile;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the secrets that the server has masked, so that no application mistakes a mask for the real value. */
public final class MaskedSecrets {
    /** Sent in place of a secret to a caller without the permission {@code read-secret}. */
    public static final String MASK = "••••••";

    private MaskedSecrets() {}

    /** Returns an error message that names the first masked secret in the files; empty if they have none. */
    public static Optional<String> find(Collection<FileContent> files) {
        return files.stream().filter(MaskedSecrets::isIn).findFirst().map(file -> describe(locate(file)));
    }

    /** Fails with {@code PERMISSION_DENIED} if one of the files has a masked secret. */
    public static void requireNone(Collection<FileContent> files) {
        Optional<String> found = find(files);
        if (found.isPresent()) throw new AttuneException(ErrorCode.PERMISSION_DENIED, found.get());
    }

    /** Returns the error message for a masked key or file. */
    public static String describe(String name) {
        return name + ": a secret that this token may not read (expected: a token with the permission read-secret"
                + " on the application that stores it)";
    }

    /** Returns a note that names the other application from which the file imports a key, or an empty string. */
    public static String describeImport(FileContent file, String key) {
        for (FileLayer layer : file.layers()) {
            Map<String, String> keys = layer.keys();
            if (keys == null || !keys.containsKey(key)) continue;
            Coordinate origin = layer.file();
            boolean own =
                    origin.application().equals(file.layers().get(0).file().application());
            return own ? "" : ", imported from " + origin.environment() + "/" + origin.application();
        }
        return "";
    }

    /**
     * Returns whether the file has a masked secret. If the file has layers, text that only looks like a mask is
     * ignored.
     */
    public static boolean isIn(FileContent file) {
        Map<String, String> keys = file.keys();
        if (keys == null)
            return mayHaveSecrets(file) && TextFile.shown(file.text()).contains(MASK);
        if (file.layers().isEmpty()) return hasMask(keys);
        // Every update calls this for each file of each instance, so it avoids streams.
        for (FileLayer layer : file.layers()) if (hasMask(layer.replaced())) return true;
        return false;
    }

    /** Returns whether the file may contain a secret, either masked or in plaintext. A result of false is certain. */
    public static boolean mayHaveSecrets(FileContent file) {
        return file.layers().isEmpty()
                || !file.layers().get(0).text().equals(file.text())
                || file.layers().stream().anyMatch(layer -> !layer.replaced().isEmpty());
    }

    /** Returns the secrets that a file with layers has in plaintext, with their placeholders escaped. */
    public static List<String> listPlaintexts(FileContent file) {
        return file.layers().stream()
                .flatMap(layer -> layer.replaced().entrySet().stream())
                .filter(each -> each.getKey().startsWith("{sealed:")
                        && !each.getValue().isEmpty()
                        && !each.getValue().equals(MASK))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static boolean hasMask(Map<String, String> values) {
        for (String value : values.values()) if (value.contains(MASK)) return true;
        return false;
    }

    private static String locate(FileContent file) {
        Map<String, String> keys = file.keys();
        if (keys != null)
            for (Map.Entry<String, String> each : keys.entrySet())
                if (each.getValue().contains(MASK))
                    return each.getKey() + " in " + file.file() + describeImport(file, each.getKey());
        return file.file();
    }
}
