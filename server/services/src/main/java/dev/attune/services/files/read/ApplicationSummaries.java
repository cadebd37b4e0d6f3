package dev.attune.services.files.read;

import dev.attune.model.config.Coordinate;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The applications of an environment at one revision or later, by name. */
public record ApplicationSummaries(long revision, List<Summary> applications) {
    public ApplicationSummaries {
        applications = List.copyOf(applications);
    }

    /**
     * One application.
     *
     * @param newest the file that changed last; null if the application has none
     * @param canaries the files that have canary rules
     */
    public record Summary(String name, FileListing.@Nullable Entry newest, List<FileListing.Entry> canaries) {
        public Summary {
            canaries = List.copyOf(canaries);
        }

        static Summary of(String name, FileListing listing) {
            return new Summary(
                    name,
                    listing.files().stream()
                            .max(Comparator.comparingLong(each -> each.pointer().revision()))
                            .orElse(null),
                    listing.files().stream()
                            .filter(each -> !each.pointer().gray().isEmpty())
                            .toList());
        }

        /** Returns whether all files that the summary names match. */
        boolean namesOnly(Predicate<Coordinate> matches) {
            return Stream.concat(Stream.ofNullable(newest), canaries.stream())
                    .allMatch(each -> matches.test(each.file()));
        }
    }
}
