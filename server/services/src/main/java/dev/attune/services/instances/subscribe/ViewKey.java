package dev.attune.services.instances.subscribe;

import dev.attune.config.resolve.FileName;
import dev.attune.model.config.FlagSources;
import dev.attune.services.files.policies.PolicyTexts;
import java.util.List;
import java.util.Set;

/**
 * The parameters that determine a subscriber's content, apart from canary releases.
 *
 * @param clusters the overlays in lookup order; the first that has a file supplies it
 * @param files names of interest; empty for all
 * @param reader how the content is presented
 * @param flags the feature flags that it gets in addition
 */
record ViewKey(List<String> clusters, Set<String> files, Reader reader, FlagSources flags) {
    ViewKey(List<String> clusters, Set<String> files, Reader reader) {
        this(clusters, files, reader, FlagSources.NONE);
    }

    /** A view in which secret values are masked and placeholders resolved. */
    ViewKey(List<String> clusters, Set<String> files) {
        this(clusters, files, Reader.PLAIN);
    }

    ViewKey {
        clusters = List.copyOf(clusters);
        files = Set.copyOf(files);
    }

    /** Returns the file behind a name in this view of an application. */
    FileName locate(String application, String name) {
        return flags.shared() && name.equals(FlagSources.SHARED_FILE)
                ? new FileName(FlagSources.SHARED_APPLICATION, FlagSources.FILE)
                : new FileName(application, name);
    }

    boolean sees(String file) {
        if (flags.includes(file)) return true;
        if (!files.isEmpty()) return files.contains(file);
        // A policy configures Attune, not the application.
        return !file.endsWith(PolicyTexts.SUFFIX);
    }
}
