package dev.attune.health.flags;

import dev.attune.model.flags.FlagVersion;
import dev.attune.model.flags.UserSample.Tally;
import java.util.List;

/**
 * How the variants of one definition of a flag have fared in one application.
 *
 * @param version has the newest release that an instance has reported with this definition
 * @param sinceMillis the time of the first report, in epoch milliseconds
 */
public record FlagStanding(FlagVersion version, long sinceMillis, List<Variant> variants) {
    /** @param total the work of all its users */
    public record Variant(String name, Tally total, VariantVerdict verdict) {}

    public FlagStanding {
        variants = List.copyOf(variants);
    }
}
