package dev.attune.services.instances.flags;

import dev.attune.config.instance.InstanceScope;
import dev.attune.model.config.FlagSources;
import dev.attune.model.flags.FlagOrigin;

/** Relates the application that owns a {@code flags.json} to those that read it. */
public final class FlagReaders {
    private FlagReaders() {}

    /** Returns who can read the flags of an application: the whole environment for the shared ones. */
    public static InstanceScope of(InstanceScope owner) {
        return owner.application().equals(FlagSources.SHARED_APPLICATION)
                ? new InstanceScope(owner.environment(), "")
                : owner;
    }

    /** Returns the application in whose file a reader has found a flag. */
    public static String findOwner(String reader, FlagOrigin origin) {
        return origin == FlagOrigin.SHARED ? FlagSources.SHARED_APPLICATION : reader;
    }
}
