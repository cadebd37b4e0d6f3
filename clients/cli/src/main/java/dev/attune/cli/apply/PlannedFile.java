package dev.attune.cli.apply;

import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.FileDrift;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A file whose content or settings differ from its source. */
public record PlannedFile(Coordinate file, DesiredFile desired, FileDrift drift) {
    private static final int FIELD_BYTES = 56;

    /** Returns {@code application/cluster/file}. */
    public static String pathOf(Coordinate file) {
        return file.application() + "/" + file.cluster() + "/" + file.file();
    }

    public String path() {
        return desired.path();
    }

    public boolean isDeletion() {
        return desired.base64() == null;
    }

    /** Returns {@code new}, {@code changed}, {@code deleted} or {@code settings}. */
    public String action() {
        return drift.kind() == DriftState.SAME
                ? "settings"
                : drift.kind().name().toLowerCase(Locale.ROOT);
    }

    String text() {
        String base64 = desired.base64();
        return base64 == null
                ? ""
                : TextFile.shown(Bytes.wrap(Base64.getDecoder().decode(base64)));
    }

    /** Returns the words of a content that could name a file which it imports or refers to. This is much faster than parsing it. */
    static Set<String> findNames(String text) {
        Set<String> names = new LinkedHashSet<>();
        if (!text.contains("import") && !text.contains("${")) return names;
        int start = 0;
        for (int end = 0; end <= text.length(); end++) {
            if (end < text.length() && isInName(text.charAt(end))) continue;
            if (end > start) {
                String word = text.substring(start, end);
                names.add(word);
                // In a properties file, a colon can also separate the key from the name.
                names.add(word.substring(word.indexOf(':') + 1));
            }
            start = end + 1;
        }
        return names;
    }

    private static boolean isInName(char c) {
        return (c < 128 && Character.isLetterOrDigit(c)) || "._:/-".indexOf(c) >= 0;
    }

    /** Returns the approximate size of a file in a request. */
    static int sizeOf(DesiredFile file) {
        int settings =
                file.settings() == null ? 0 : 2 * file.settings().toString().length();
        return FIELD_BYTES
                + settings
                + Objects.requireNonNullElse(file.origin(), "").length()
                + file.path().length()
                + Objects.requireNonNullElse(file.base64(), "").length();
    }

    @Override
    public int hashCode() {
        return file.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PlannedFile planned && file.equals(planned.file);
    }
}
