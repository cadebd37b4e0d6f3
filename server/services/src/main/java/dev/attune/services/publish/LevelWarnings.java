package dev.attune.services.publish;

import dev.attune.access.Principal;
import dev.attune.config.edit.SecretComparison;
import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.YamlTags;
import dev.attune.config.record.Excerpts;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.services.files.FileService;
import dev.attune.services.files.FileView;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.memory.NodeLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes what a higher compatibility level would have refused or changed in a new release. Thread-safe; blocks. */
record LevelWarnings(CompatibilityLevel level, FileService files) {
    /** Returns false if {@link #find} would return nothing. Does not block. */
    boolean mayApply(Release release) {
        return mayHaveTags(release) || mayExposeSecrets(release);
    }

    private boolean mayHaveTags(Release release) {
        return !level.enables(CompatibilityLevel.Behavior.YAML_TAGS_REFUSED)
                && YamlTags.mayHaveInvalid(release.text().toUtf8());
    }

    private boolean mayExposeSecrets(Release release) {
        return !level.enables(CompatibilityLevel.Behavior.REPLACED_SECRETS_ENCRYPTED) && release.parent() > 0;
    }

    List<String> find(Principal caller, Coordinate file, Release release) {
        List<String> warnings = new ArrayList<>();
        try {
            if (mayHaveTags(release))
                YamlTags.findInvalid(parse(file, read(caller, file, release, release.number())))
                        .ifPresent(tag ->
                                warnings.add(tag.toFailure().getMessage() + "; compatibility level 3 refuses it"));
            if (mayExposeSecrets(release)) findExposed(caller, file, release).ifPresent(warnings::add);
        } catch (AttuneException e) {
            // The write has succeeded, so a release that cannot be read costs only the warning.
        }
        return warnings;
    }

    private Optional<String> findExposed(Principal caller, Coordinate file, Release release) {
        FileView before = read(caller, file, release, release.parent());
        if (!SecretSyntax.mayHaveEncrypted(before.release().text())) return Optional.empty();
        return new SecretComparison(parse(file, before), parse(file, read(caller, file, release, release.number())))
                .findPlaintext().stream()
                        .findFirst()
                        .map(key -> Excerpts.truncate(key, 200)
                                + " was a secret and is now stored in plaintext; put " + SecretSyntax.MARK
                                + " before its value, as compatibility level 2 does");
    }

    private FileView read(Principal caller, Coordinate file, Release made, long number) {
        return files.read(caller, file, number, ReadLevel.atLeast(made.revision()));
    }

    private static Document parse(Coordinate file, FileView view) {
        return Document.stored(file.file(), view.format(), view.release().text(), NodeLimits.parsing());
    }
}
