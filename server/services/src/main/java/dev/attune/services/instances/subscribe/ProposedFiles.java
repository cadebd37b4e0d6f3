package dev.attune.services.instances.subscribe;

import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.instances.subscribe.cache.Loaded;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A {@link ProposedWrite} as one application's subscribers would get it. Used on the lane of their follower. */
record ProposedFiles(
        ProposedWrite proposal, ApplicationState state, ApplicationReader reader, Set<String> applications) {
    /** Returns the applications that the new releases import from. Only files of the followed applications count. */
    Set<String> listImports() {
        Set<String> imported = new HashSet<>();
        proposal.pointers().forEach((file, pointer) -> {
            if (!applications.contains(file.application())) return;
            for (long number : pointer.served()) {
                Loaded release = proposal.load(file, number, reader);
                if (release != null) release.imports().forEach(each -> imported.add(each.application()));
            }
        });
        return imported;
    }

    /** Returns the update that an instance would get; without files if the proposal does not affect it. */
    ConfigUpdate buildUpdate(ViewKey view, InstanceSpec instance) {
        Map<ApplicationState.Address, Optional<Loaded>> proposed = new HashMap<>();
        proposal.pointers().forEach((file, pointer) -> {
            if (!applications.contains(file.application())) return;
            long number = pointer.releaseFor(instance);
            proposed.put(
                    ApplicationState.Address.of(file),
                    Optional.ofNullable(proposal.load(file, number, reader))
                            .or(() -> Optional.ofNullable(state.release(file, number))));
        });
        return state.difference(view, state.selection(instance), proposed);
    }
}
