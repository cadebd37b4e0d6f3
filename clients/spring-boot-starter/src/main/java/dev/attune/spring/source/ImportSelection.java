package dev.attune.spring.source;

import dev.attune.model.config.ProfileFiles;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files of an application that one import location selects.
 *
 * @param application the application that owns the files
 * @param file the only file, or the file whose variant for the profile is selected; null for all files
 * @param profile the Spring profile; null for the files that all profiles read
 */
record ImportSelection(
        String application, @Nullable String file, @Nullable String profile) {
    /** Returns the unique name of this selection, for property sources and messages. */
    String sourceName() {
        if (file != null) return "attune:" + application + "/" + exactName(file);
        return "attune:" + application + "/" + (profile == null ? "*" : "*-" + profile + ".*");
    }

    /** Returns the selected files among an application's files, highest precedence first. */
    List<String> of(Collection<String> files) {
        if (file != null) return files.contains(exactName(file)) ? List.of(exactName(file)) : List.of();
        return ProfileFiles.select(files, profile);
    }

    /** Returns the one file that is selected, or null if the selection needs all files of the application. */
    @Nullable String exactFile() {
        return file == null ? null : exactName(file);
    }

    private String exactName(String plain) {
        if (profile == null) return plain;
        int dot = plain.lastIndexOf('.');
        return dot < 0 ? plain + "-" + profile : plain.substring(0, dot) + "-" + profile + plain.substring(dot);
    }

    /** Returns the import as the user wrote it. */
    ImportSelection withoutProfile() {
        return new ImportSelection(application, file, null);
    }

    ImportSelection forProfile(String name) {
        return new ImportSelection(application, file, name);
    }
}
