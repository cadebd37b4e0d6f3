package dev.attune.services.instances.subscribe;

import dev.attune.config.resolve.EffectiveKeys;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.ProfileFiles;
import dev.attune.services.files.secrets.SecretAccess;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The keys that an instance would get masked at its next start.
 *
 * @param applications the applications on whose files the result depends
 * @param grantsByKey the grants that are missing for each key
 */
public record DeniedSecrets(long revision, Set<String> applications, Map<String, List<String>> grantsByKey) {
    public static final DeniedSecrets NONE = new DeniedSecrets(0, Set.of(), Map.of());

    public DeniedSecrets {
        applications = Set.copyOf(applications);
        grantsByKey = Map.copyOf(grantsByKey);
    }

    /**
     * Returns the missing grants by key. Decrypts nothing.
     *
     * @param files in order of precedence
     */
    static Map<String, List<String>> findGrants(
            InstanceSpec instance, List<String> files, Contents contents, SecretAccess access) {
        String label = instance.labels().get(ProfileFiles.LABEL);
        ProfileView profiles = label == null ? null : new ProfileView(label, instance.environment(), files, contents);
        Map<String, List<String>> found = new HashMap<>();
        Set<String> seen = new HashSet<>();
        for (String file : profiles == null ? contents.selectMerged(files) : files) {
            Map<String, EffectiveKeys.Value> values = profiles == null
                    ? contents.effective(file).map(EffectiveKeys::values).orElse(Map.of())
                    : profiles.listValues(file);
            values.forEach((key, value) -> {
                if (!seen.add(key)) return;
                List<String> grants = access.listMissingGrants(
                        (profiles == null ? contents.resolve(value.text()) : profiles.resolve(value.text())).text());
                if (!grants.isEmpty()) found.put(key, grants);
            });
        }
        return found;
    }
}
