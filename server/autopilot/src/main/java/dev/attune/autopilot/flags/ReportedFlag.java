package dev.attune.autopilot.flags;

import dev.attune.config.flags.Flag;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.resolve.FileName;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.model.flags.FlagVersion;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.instances.flags.FlagReaders;
import java.util.Optional;

/** A definition of a flag that an application has reported, as one view of the store has it. Not thread-safe; blocks. */
record ReportedFlag(FileSnapshot file, Flag flag, String definition) {
    /** Returns empty unless instances still get the definition: all of them, the canaries of a write, or those of a canary rule. */
    static Optional<ReportedFlag> findServed(StoreView view, InstanceScope reader, FlagVersion version) {
        String owner = FlagReaders.findOwner(reader.application(), version.origin());
        // Anybody who may report can claim harm. That alone must not change the flags of other applications.
        if (!owner.equals(reader.application())
                && !new ImportGraph(view, reader.environment())
                        .listRecordedUses(reader.application())
                        .contains(new FileName(owner, FlagSources.FILE))) return Optional.empty();
        FileSnapshot file = FileSnapshot.read(
                view,
                new FileSnapshot.SettingsCache(),
                new Coordinate(reader.environment(), owner, version.overlay(), FlagSources.FILE));
        return readFlags(file, version.release())
                .flatMap(flags -> flags.readDefinition(version.flag())
                        .map(text -> new ReportedFlag(file, flags.require(version.flag()), text)))
                .filter(each -> each.isCurrent()
                        || each.findRollout().isPresent()
                        || each.findCanaryRule().isPresent());
    }

    /** Returns empty if the release was pruned, or has another format. */
    static Optional<FlagFile> readFlags(FileSnapshot file, long release) {
        return file.findRelease(Math.max(0, release)).map(file::parse).flatMap(FlagFile::of);
    }

    boolean isIn(long release) {
        return readFlags(file, release)
                .flatMap(each -> each.readDefinition(flag.name()))
                .filter(definition::equals)
                .isPresent();
    }

    boolean isCurrent() {
        return isIn(file.current());
    }

    /** Returns the number of the rollout that is introducing it. */
    Optional<Long> findRollout() {
        return file.pointer().stream()
                .flatMap(each -> each.locks().stream())
                .filter(lock -> !lock.isOfWrite() && isIn(lock.release()) && !isIn(lock.former()))
                .map(RolloutLock::rollout)
                .findFirst();
    }

    Optional<String> findCanaryRule() {
        return file.pointer().stream()
                .flatMap(each -> each.gray().stream())
                .filter(rule -> isIn(rule.release()))
                .map(GrayRule::name)
                .findFirst();
    }

    /** Returns whether users fall back to a variant. That one is never taken back, because somebody may be retreating to it. */
    boolean isBaseline(String variant) {
        return flag.findOffVariant().orElse(flag.defaultVariant()).equals(variant);
    }
}
