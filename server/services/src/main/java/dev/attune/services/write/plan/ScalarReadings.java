package dev.attune.services.write.plan;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.format.Document;
import dev.attune.config.format.PlainScalar;
import dev.attune.config.format.SpringScalars;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.RequestWarnings;
import dev.attune.services.files.FileSnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides how Spring applications read the unquoted YAML values of a new release, and warns of those that are probably meant as strings. Blocks. */
final class ScalarReadings {
    private static final int KEY_LENGTH_MAX = 200;

    private ScalarReadings() {}

    /**
     * Returns {@link StoredRelease#spelled} for a content. A value is read as in the first of {@code earlier} that has it, and otherwise as Spring
     * reads it.
     */
    static @Nullable Set<String> carry(FileSnapshot file, Document content, List<StoredRelease> earlier) {
        Set<String> open = SpringScalars.list(content).stream()
                .map(PlainScalar::id)
                .collect(Collectors.toCollection(HashSet::new));
        if (open.isEmpty()) return null;
        Set<String> kept = new HashSet<>();
        for (StoredRelease release : earlier)
            for (PlainScalar each : listScalars(file, release))
                if (open.remove(each.id()) && release.keepsSpelling(each)) kept.add(each.id());
        return kept;
    }

    /** Warns of the misread values that the replaced releases do not have. Call it before credentials are encrypted. */
    static void warn(FileSnapshot file, Document content, List<StoredRelease> replaced) {
        List<PlainScalar> misread = PlainScalar.list(content).stream()
                .filter(each -> each.findMisreading().isPresent())
                .toList();
        if (misread.isEmpty()) return;
        Set<String> known = new HashSet<>();
        for (StoredRelease release : replaced) listScalars(file, release).forEach(each -> known.add(each.id()));
        for (PlainScalar each : misread)
            if (known.add(each.id()))
                RequestWarnings.add(
                        WarningCode.TYPO,
                        "YAML reads " + Excerpts.truncate(each.key(), KEY_LENGTH_MAX) + " in "
                                + file.file().application() + "/" + file.file().file() + " as "
                                + each.findMisreading().orElseThrow() + ". If it is a string, put it in quotes.");
    }

    private static List<PlainScalar> listScalars(FileSnapshot file, StoredRelease release) {
        return PlainScalar.list(file.parse(release));
    }
}
