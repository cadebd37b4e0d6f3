package dev.attune.workflows.access;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.api.access.AccessReview;
import dev.attune.model.config.Coordinate;
import dev.attune.services.auth.AccessHolder;
import dev.attune.services.files.secrets.SecretAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files in which the values of one file can be read. It applies the checks of real requests to them.
 *
 * @param secretOwners the applications for which the file's secrets are encrypted
 * @param dependents the other files that show its values
 * @param secretDependents those of them that can show its secrets
 */
record FileExposure(
        Coordinate file, Set<String> secretOwners, Set<Coordinate> dependents, Set<Coordinate> secretDependents) {
    List<Coordinate> listFiles() {
        return Stream.concat(Stream.of(file), dependents.stream()).toList();
    }

    /** Returns what a holder can do with the file; empty if nothing. */
    Optional<AccessReview.Holder> review(AccessHolder holder) {
        FilePermissions all = holder.permissions();
        List<Verb> direct = listVerbs(all);
        boolean reads = direct.contains(Verb.READ);
        List<Coordinate> values = reads
                ? List.of()
                : dependents.stream()
                        .filter(each -> all.allows(Verb.READ, each))
                        .toList();
        List<Coordinate> secrets = reads && direct.contains(Verb.READ_SECRET)
                ? List.of()
                : secretDependents.stream()
                        .filter(each -> all.allows(Verb.READ, each) && reveals(all))
                        .toList();
        List<Coordinate> through = reads ? secrets : values;
        if (direct.isEmpty() && through.isEmpty()) return Optional.empty();

        List<String> indirect = new ArrayList<>();
        if (!values.isEmpty()) indirect.add(Verb.READ.word());
        if (!secrets.isEmpty()) indirect.add(Verb.READ_SECRET.word());
        List<AccessReview.Source> sources = new ArrayList<>();
        holder.parts().forEach((source, part) -> {
            if (!listVerbs(part).isEmpty()
                    || through.stream().anyMatch(each -> part.allows(Verb.READ, each))
                    || (!secrets.isEmpty() && reveals(part))) sources.add(source);
        });
        return Optional.of(new AccessReview.Holder(
                holder.kind(),
                holder.name(),
                holder.detail(),
                direct.stream().map(Verb::word).toList(),
                indirect,
                through.stream().map(Coordinate::toString).sorted().toList(),
                sources,
                holder.activity()));
    }

    private List<Verb> listVerbs(FilePermissions permissions) {
        return Stream.of(Verb.values())
                .filter(verb -> verb == Verb.READ_SECRET ? reveals(permissions) : permissions.allows(verb, file))
                .toList();
    }

    private boolean reveals(FilePermissions permissions) {
        return secretOwners.stream().anyMatch(owner -> SecretAccess.mayReadWritten(file, owner, permissions));
    }
}
