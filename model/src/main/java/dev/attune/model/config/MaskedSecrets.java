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

    private static final String ENCRYPTED_START = "{sealed:";

    private MaskedSecrets() {}

    /** Returns an error message that names the first masked secret in the files; empty if they have none. */
    public static Optional<String> find(Collection<FileContent> files) {
        return files.stream().filter(MaskedSecrets::isIn).findFirst().map(MaskedSecrets::describeFirst);
    }

    /** Fails with {@code PERMISSION_DENIED} if one of the files has a masked secret. */
    public static void requireNone(Collection<FileContent> files) {
        Optional<String> found = find(files);
        if (found.isPresent()) throw new AttuneException(ErrorCode.PERMISSION_DENIED, found.get());
    }

    /** Returns the error message for a masked key or file. */
    public static String describe(String name) {
        return describe(name, "");
    }

    /** Returns the error message with the missing grant, from a result of {@link #findSource}. */
    public static String describe(String name, String source) {
        return name + ": a secret that this token may not read (expected: a token with the permission read-secret on "
                + (source.isEmpty() ? "the file that stores it" : source) + ")";
    }

    /**
     * Returns the file that has the masked secret of a key, as a grant names it. For a key that the file lacks, or that only has a placeholder, it
     * returns that of any masked secret. Empty if the layers do not show it.
     */
    public static String findSource(FileContent file, String key) {
        String any = "";
        for (FileLayer layer : file.layers()) {
            Map<String, String> keys = layer.keys();
            String value = keys == null ? "" : keys.getOrDefault(key, "");
            for (Map.Entry<String, String> piece : layer.replaced().entrySet()) {
                if (!piece.getValue().contains(MASK)) continue;
                if (value.contains(piece.getKey())) return describeSource(layer.file(), piece.getKey());
                if (any.isEmpty()) any = describeSource(layer.file(), piece.getKey());
            }
        }
        return any;
    }

    /** A piece is an encrypted value, or a reference to a key. That key may itself come from a third file. */
    private static String describeSource(Coordinate file, String piece) {
        String prefix = file.environment() + "/";
        if (piece.startsWith(ENCRYPTED_START)) {
            // The application follows the version and the ID of the encryption key.
            int start = piece.indexOf('.', piece.indexOf('.') + 1) + 1;
            String application = piece.substring(start, Math.max(start, piece.indexOf('~')));
            return prefix + application + "/" + (application.equals(file.application()) ? file.file() : "*");
        }
        int sign = piece.indexOf('#');
        if (sign < 0) return "";
        String target = piece.substring("${".length(), sign);
        return prefix + (target.contains("/") ? "" : file.application() + "/") + target
                + ", or on the file from which that takes the value";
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
                .filter(each -> each.getKey().startsWith(ENCRYPTED_START)
                        && !each.getValue().isEmpty()
                        && !each.getValue().equals(MASK))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static boolean hasMask(Map<String, String> values) {
        for (String value : values.values()) if (value.contains(MASK)) return true;
        return false;
    }

    private static String describeFirst(FileContent file) {
        Map<String, String> keys = file.keys();
        if (keys != null)
            for (Map.Entry<String, String> each : keys.entrySet())
                if (each.getValue().contains(MASK))
                    return describe(
                            each.getKey() + " in " + file.file() + describeImport(file, each.getKey()),
                            findSource(file, each.getKey()));
        return describe(file.file(), findSource(file, ""));
    }
}
