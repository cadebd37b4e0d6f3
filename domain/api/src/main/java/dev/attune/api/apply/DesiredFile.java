package dev.attune.api.apply;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A file as its source has it.
 *
 * @param origin its path in the source
 * @param base64 its content; null to delete the file
 * @param base the release that must be current, 0 for none; null for any
 * @param deleteSecrets the keys of the secrets that the content may lack; null for none
 * @param undoEmergency the keys whose emergency release the content may undo; null for none
 * @param omitSecrets whether to leave out the values of another environment's secrets
 * @param selfHeal whether the content overwrites manual edits of keys that the source has not changed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DesiredFile(
        String path,
        @Nullable String origin,
        @Nullable String base64,
        @Nullable Long base,
        @Nullable DesiredSettings settings,
        @Nullable List<String> deleteSecrets,
        @Nullable List<String> undoEmergency,
        @Nullable Boolean omitSecrets,
        @Nullable Boolean selfHeal) {
    /** Creates a file that deletes no secret. */
    public DesiredFile(
            String path,
            @Nullable String origin,
            @Nullable String base64,
            @Nullable Long base,
            @Nullable DesiredSettings settings) {
        this(path, origin, base64, base, settings, null, null, null, null);
    }

    /** Returns a copy with another base and other settings. */
    public DesiredFile with(@Nullable Long release, @Nullable DesiredSettings wanted) {
        return new DesiredFile(
                path, origin, base64, release, wanted, deleteSecrets, undoEmergency, omitSecrets, selfHeal);
    }

    public DesiredFile {
        Objects.requireNonNull(path, "path");
    }

    @Override
    public String toString() {
        return path;
    }
}
