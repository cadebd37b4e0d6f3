package dev.attune.services.instances;

import dev.attune.access.Principal;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.subscribe.Follower;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Where connections note which instances are there and what these report. Callable from any thread; never blocks. */
@FunctionalInterface
public interface InstanceRegistry {
    /** Forgets everything. */
    InstanceRegistry NONE = (caller, spec, files, votes) -> new Entry() {
        @Override
        public void offered(ConfigUpdate update) {}

        @Override
        public void report(List<ClientFrame.FileState> states, List<String> readKeys) {}

        @Override
        public void left() {}
    };

    /**
     * An instance has subscribed, to files that the caller may read.
     *
     * @param votes whether it takes part in rollouts
     */
    Entry joined(Principal caller, InstanceSpec spec, Set<String> files, boolean votes);

    /** Somebody who only listens has subscribed. */
    default Entry follows(Principal caller, InstanceSpec spec, Set<String> files) {
        return joined(caller, spec, files, false);
    }

    /** A subscription of an instance. */
    interface Entry extends Follower {
        /** It reported. */
        void report(List<ClientFrame.FileState> states, List<String> readKeys);

        /** Returns what it was sent and has reported; empty if the registry retains nothing. */
        default Optional<InstanceRecord> status() {
            return Optional.empty();
        }
    }
}
