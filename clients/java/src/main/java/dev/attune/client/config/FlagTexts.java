package dev.attune.client.config;

import dev.attune.model.config.FileContent;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files of feature flags that an instance has. A file is null if it does not exist or the token may not read it; a node never says which.
 *
 * @param own the content of the application's {@code flags.json}
 * @param shared the content of {@code flags/flags.json}
 */
public record FlagTexts(
        String environment,
        String application,
        @Nullable String own,
        @Nullable String shared,
        Source ownRelease,
        Source sharedRelease) {

    /** The release that a content comes from. Its number is 0 if there is no content. */
    public record Source(String overlay, long number) {
        private static Source of(@Nullable FileContent file) {
            return file == null ? new Source("", 0) : new Source(file.cluster(), file.release());
        }
    }

    static FlagTexts of(InstanceSpec instance, ConfigSnapshot snapshot) {
        return new FlagTexts(
                instance.environment(),
                instance.application(),
                read(snapshot.files().get(FlagSources.FILE)),
                read(snapshot.files().get(FlagSources.SHARED_FILE)),
                Source.of(snapshot.files().get(FlagSources.FILE)),
                Source.of(snapshot.files().get(FlagSources.SHARED_FILE)));
    }

    private static @Nullable String read(@Nullable FileContent file) {
        return file == null ? null : TextFile.shown(file.text());
    }

    /** Names the missing files and the grants that they need; empty if none is missing. */
    public String describeMissing() {
        List<String> missing = new ArrayList<>();
        if (own == null) missing.add(describeMissing(application));
        if (shared == null && !application.equals(FlagSources.SHARED_APPLICATION))
            missing.add(describeMissing(FlagSources.SHARED_APPLICATION));
        return String.join("; ", missing);
    }

    private String describeMissing(String owner) {
        String address = environment + "/" + owner + "/" + FlagSources.FILE;
        return address + " does not exist, or the token lacks the grant " + address + ":read";
    }
}
