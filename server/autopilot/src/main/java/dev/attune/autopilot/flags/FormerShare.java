package dev.attune.autopilot.flags;

import dev.attune.config.flags.Flag;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.flags.FlagWords;
import dev.attune.config.release.Reversal;
import dev.attune.model.config.Release;
import dev.attune.services.files.FileSnapshot;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/**
 * The current content of a file, with one variant of one flag back at the last smaller share that it had. Other flags stay as they are.
 *
 * @param reversal null unless that undoes one whole release
 */
record FormerShare(FlagFile content, String flag, @Nullable Reversal reversal) {
    private static final int RELEASES_MAX = 200;

    /** Searches the earlier releases. If none has a smaller share, the variant gets none. Blocks. */
    static FormerShare find(ReportedFlag reported, String variant) {
        FileSnapshot file = reported.file();
        String name = reported.flag().name();
        FlagFile current = ReportedFlag.readFlags(file, file.current()).orElseThrow();
        double share = reported.flag().shares().getOrDefault(variant, 1.0);
        Release later = file.readRelease(file.current()).release();
        boolean isUnchangedSince = true;
        for (int i = 0; i < RELEASES_MAX; i++) {
            FlagFile earlier = ReportedFlag.readFlags(file, later.parent()).orElse(null);
            Flag flag = earlier == null ? null : earlier.find(name).orElse(null);
            if (earlier == null || flag == null) break;
            boolean isSame = reported.isIn(later.parent());
            double former = measureShare(flag, variant);
            if (!isSame && former < share)
                return isUnchangedSince
                        ? restore(reported, current, earlier, later)
                        : new FormerShare(setShare(current, name, variant, former), name, null);
            isUnchangedSince &= isSame;
            later = file.readRelease(later.parent()).release();
        }
        return new FormerShare(setShare(current, name, variant, 0), name, null);
    }

    /** Returns a variant's share of the users whom no rule selects. */
    private static double measureShare(Flag flag, String variant) {
        if (!flag.shares().isEmpty()) return flag.shares().getOrDefault(variant, 0.0);
        return !flag.isOff() && flag.defaultVariant().equals(variant) ? 1 : 0;
    }

    /** The last write of the flag has raised the share, and whatever else it changed in the flag may be the cause. */
    private static FormerShare restore(ReportedFlag reported, FlagFile current, FlagFile earlier, Release raise) {
        String name = reported.flag().name();
        String definition = earlier.readDefinition(name).orElseThrow();
        boolean changedOnlyFlag = ReportedFlag.readFlags(reported.file(), raise.number())
                .filter(each -> each.replace(name, definition)
                        .document()
                        .tree()
                        .equals(earlier.document().tree()))
                .isPresent();
        return new FormerShare(
                current.replace(name, definition),
                name,
                changedOnlyFlag ? new Reversal(raise.parent(), raise.number()) : null);
    }

    private static FlagFile setShare(FlagFile current, String name, String variant, double share) {
        // Several splits with different shares have no one percentage.
        if (current.require(name).shares().isEmpty()) return current.switchOff(name, null);
        return current.setPercentage(
                name, variant, BigDecimal.valueOf(100 * share).setScale(3, RoundingMode.HALF_UP));
    }

    /** Returns the share that a variant then has, as a percentage. */
    String formatShare(String variant) {
        return FlagWords.formatShare(measureShare(content.require(flag), variant));
    }
}
