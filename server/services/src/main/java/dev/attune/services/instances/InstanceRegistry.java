package dev.attune.services.instances;

import dev.attune.access.Principal;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.ReadingApplication;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.instances.subscribe.routes.Follower;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/** Records the connected instances and their reports. Thread-safe; never blocks. */
@FunctionalInterface
public interface InstanceRegistry {
    /** A registry that records nothing. */
    InstanceRegistry NONE = (caller, spec, files, votes) -> new Entry() {
        @Override
        public void offered(ConfigUpdate update) {}

        @Override
        public void report(List<ClientFrame.FileState> states, List<String> readKeys) {}

        @Override
        public void left() {}
    };

    /**
     * Registers an instance that has subscribed to files, which the caller must be allowed to read.
     *
     * @param votes whether the instance takes part in rollouts
     */
    Entry joined(Principal caller, InstanceSpec spec, Set<String> files, boolean votes);

    /** Registers a subscriber that only receives updates, and neither votes nor reports. */
    default Entry follows(Principal caller, InstanceSpec spec, Set<String> files) {
        return joined(caller, spec, files, false);
    }

    /** Registers an instance whose connection comes from {@code peer}. Unlike the address that it claims, that confirms its metrics. */
    default Entry joined(Principal caller, InstanceSpec spec, Set<String> files, boolean votes, String peer) {
        return joined(caller, spec, files, votes);
    }

    /** Registers a subscriber whose connection comes from {@code peer}. */
    default Entry follows(Principal caller, InstanceSpec spec, Set<String> files, String peer) {
        return follows(caller, spec, files);
    }

    /** Registers a client of a compatibility API, which may belong to another {@link ReadingApplication} than its files. */
    default Entry followsFor(Principal caller, InstanceSpec spec, Set<String> files, String peer) {
        return follows(caller, spec, files, peer);
    }

    /** A subscription of an instance. */
    interface Entry extends Follower {
        /** Records a report of the instance. */
        void report(List<ClientFrame.FileState> states, List<String> readKeys);

        /** Returns the offered releases and the reports of the instance; empty if the registry retains nothing. */
        default Optional<InstanceRecord> status() {
            return Optional.empty();
        }

        /** Sets the test that probes the instance for the roll call with a number, and returns whether it has responded. It must not block. */
        default void onRollCall(LongPredicate hasResponded) {}
    }
}
