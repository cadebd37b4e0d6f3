package dev.attune.services.files.catalog;

import java.util.List;
import java.util.function.Predicate;

/** Names in use, sorted, as of a revision of the store. */
public record NameListing(long revision, List<String> names) {
    public NameListing {
        names = List.copyOf(names);
    }

    public NameListing only(Predicate<String> seen) {
        return new NameListing(revision, names.stream().filter(seen).toList());
    }
}
