package dev.attune.services.write.publish;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.format.Format;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FreeText;
import dev.attune.model.kv.Operation;
import dev.attune.services.files.secrets.GrantedPermissions;
import java.time.Clock;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options of a write to one file.
 *
 * @param message the caller's reason; may be empty
 * @param baseRelease the release that must be current: 0 for no file, or {@link ReleaseMetadata#ANY_BASE} for no check
 * @param format the format to declare together with a new content; null to keep the setting
 * @param attached further writes for the transaction; skipped if the edit creates no release
 * @param servedType null unless a Nacos client sends the content; then the type that the client names, or empty
 * @param strategy null for the default of the environment
 * @param exemptions the rules that the caller asks to skip
 */
public record WriteOptions(
        String message,
        long baseRelease,
        @Nullable Format format,
        List<Operation> attached,
        @Nullable String servedType,
        @Nullable WriteStrategy strategy,
        Set<Exemption> exemptions) {
    public WriteOptions {
        FreeText.requireNoSecret("message", message);
        attached = List.copyOf(attached);
    }

    public WriteOptions(String message, long baseRelease) {
        this(message, baseRelease, null, List.of(), null, null, Set.of());
    }

    /** Returns options with this message and no check of the base release. */
    public static WriteOptions because(String message) {
        return new WriteOptions(message, ReleaseMetadata.ANY_BASE);
    }

    public WriteOptions onto(long release) {
        return new WriteOptions(message, release, format, attached, servedType, strategy, exemptions);
    }

    public WriteOptions withFormat(@Nullable Format declared) {
        return new WriteOptions(message, baseRelease, declared, attached, servedType, strategy, exemptions);
    }

    public WriteOptions withAttached(List<Operation> writes) {
        return new WriteOptions(message, baseRelease, format, writes, servedType, strategy, exemptions);
    }

    public WriteOptions withServedType(String type) {
        return new WriteOptions(message, baseRelease, format, attached, type, strategy, exemptions);
    }

    public WriteOptions withStrategy(@Nullable WriteStrategy chosen) {
        return new WriteOptions(message, baseRelease, format, attached, servedType, chosen, exemptions);
    }

    public WriteOptions withExemptions(Set<Exemption> requested) {
        return new WriteOptions(message, baseRelease, format, attached, servedType, strategy, requested);
    }

    /** Returns these options for a client that cannot wait for a canary. */
    public WriteOptions withoutCanary() {
        Set<Exemption> all = EnumSet.of(Exemption.CANARY);
        all.addAll(exemptions);
        return withExemptions(all);
    }

    /** Fails unless the caller has the permissions for the exemptions. */
    ReleaseMetadata toMetadata(Principal caller, Coordinate file, Clock clock) {
        if (exemptions.contains(Exemption.EMERGENCY)) caller.require(file, Verb.EMERGENCY);
        return new ReleaseMetadata(caller.name(), message, clock.millis(), baseRelease)
                .withExemptions(exemptions)
                .withPermissions(new GrantedPermissions(caller.rights()));
    }
}
