package dev.attune.services.files.read;

import dev.attune.config.format.Format;
import dev.attune.services.files.outcomes.ReleaseOutcome;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A page of a file's releases, newest first.
 *
 * @param <T> the data extracted from each release
 * @param gray numbers of those that were released to the instances of a canary rule only
 * @param emergencies numbers of the emergency releases
 * @param outcomes whether each release was ever current, by its number
 * @param rules the canary rule that currently serves a release or its merged copy, by its number
 * @param formats the format of each release, by its number
 * @param current number of the current release, 0 when the file is deleted
 * @param before the cursor for the next page; 0 when this is the last page
 * @param revision the store's revision of the read
 */
public record ReleasePage<T>(
        List<T> releases,
        Set<Long> gray,
        Set<Long> emergencies,
        Map<Long, ReleaseOutcome> outcomes,
        Map<Long, String> rules,
        Map<Long, Format> formats,
        long current,
        long before,
        long revision) {
    public ReleasePage {
        releases = List.copyOf(releases);
        gray = Set.copyOf(gray);
        emergencies = Set.copyOf(emergencies);
        outcomes = Map.copyOf(outcomes);
        rules = Map.copyOf(rules);
        formats = Map.copyOf(formats);
    }
}
