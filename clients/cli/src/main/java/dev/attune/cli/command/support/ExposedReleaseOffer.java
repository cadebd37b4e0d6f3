package dev.attune.cli.command.support;

import dev.attune.api.ApiValues;
import dev.attune.api.files.ExposedReleases;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.util.List;

/** Finds and purges the releases of a file that have one of its secrets in plaintext. */
public final class ExposedReleaseOffer {
    private ExposedReleaseOffer() {}

    /** Warns of such releases after a value was marked as a secret. On a terminal, offers to purge them. */
    public static void print(CommandContext context, Coordinate file) throws IOException {
        ExposedReleases exposed;
        try {
            exposed = find(context, file);
        } catch (AttuneException e) {
            // The write has succeeded.
            context.warnings()
                    .add(WarningCode.NOT_CHECKED.with("Earlier releases of " + FileAddress.show(file)
                            + " were not checked for secrets in plaintext: " + e.getMessage()));
            return;
        }
        if (exposed.releases().isEmpty()) return;
        context.terminal()
                .say("warning: releases " + exposed.releases() + " still show " + String.join(", ", exposed.keys())
                        + " in plaintext");
        if (!exposed.openChanges().isEmpty()) context.terminal().say(describeOpenChanges(file, exposed));
        if (exposed.openChanges().isEmpty()
                && context.terminal().interactive()
                && context.terminal().confirm("Purge these releases permanently?"))
            context.terminal().say(purge(context, file, findWithCopies(context, file, ""), "", ""));
        else context.terminal().say("To delete them, run: attune file purge " + FileAddress.show(file) + " --exposed");
    }

    private static String describeOpenChanges(Coordinate file, ExposedReleases exposed) {
        return "The open change requests " + exposed.openChanges() + " show " + String.join(", ", exposed.keys())
                + " in plaintext. Reject them before a purge: attune change reject " + file.environment() + " "
                + exposed.openChanges().get(0);
    }

    /** Returns what shows a key in plaintext, or for an empty key a current secret. It also searches other files, which a purge makes impossible. */
    public static ExposedReleases findWithCopies(CommandContext context, Coordinate file, String key) {
        ExposedReleases found = context.client()
                .get(
                        ApiPath.file(file)
                                .resolve("exposed")
                                .queryUnlessEmpty("key", key)
                                .flag("copies", true),
                        ExposedReleases.class)
                .body();

        if (!key.isEmpty() && found.keys().isEmpty())
            throw new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "No release of " + FileAddress.show(file) + " was found with " + key + " in plaintext.");
        return found;
    }

    /** Names the other files that have a secret which this release shows. */
    public static void warnOfCopies(CommandContext context, Coordinate file, long release) {
        try {
            if (find(context, file).releases().contains(release))
                warnOfCopies(context, findWithCopies(context, file, ""));
            else if (!context.json())
                context.terminal().say("Other files are searched for copies only with --exposed or --key.");
        } catch (AttuneException e) {
            // The purge itself does not need the permission to read.
            if (e.code() != ErrorCode.NOT_FOUND)
                context.warnings()
                        .add(WarningCode.NOT_CHECKED.with(
                                "Other files were not searched for copies: " + e.getMessage()));
        }
    }

    private static void warnOfCopies(CommandContext context, ExposedReleases exposed) {
        for (ExposedReleases.Copy each : ApiValues.orEmpty(exposed.copies())) {
            String first =
                    each.reference() ? "Release it again, then purge them." : "Replace it there, then purge them.";
            context.warnings()
                    .add(WarningCode.SECRET_IN_PLAINTEXT.with("releases " + each.releases() + " of " + each.file()
                            + " have the value too" + (each.reference() ? ", through a reference. " : ". ")
                            + (each.current() ? first : "Purge them.")));
        }
    }

    private static ExposedReleases find(CommandContext context, Coordinate file) {
        return context.client()
                .get(ApiPath.file(file).resolve("exposed"), ExposedReleases.class)
                .body();
    }

    /** Purges the releases, and returns the text that says so. */
    public static String purge(
            CommandContext context, Coordinate file, ExposedReleases exposed, String key, String message) {
        if (!exposed.openChanges().isEmpty())
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, describeOpenChanges(file, exposed));
        List<String> rejected = ApiValues.orEmpty(exposed.rejectedChanges());
        if (!rejected.isEmpty())
            context.client()
                    .call(ApiRequest.of(
                            "DELETE",
                            ApiPath.file(file)
                                    .resolve("exposed", "changes")
                                    .queryUnlessEmpty("key", key)
                                    .query("message", message)));
        else if (exposed.releases().isEmpty())
            return "no release of " + FileAddress.show(file) + " shows one of its secrets";
        warnOfCopies(context, exposed);
        for (long release : exposed.releases())
            context.client()
                    .call(ApiRequest.of(
                            "DELETE",
                            ApiPath.file(file).resolve("releases", release).query("message", message)));
        return "purged "
                + (exposed.releases().isEmpty() ? "rejected changes " + rejected : "releases " + exposed.releases())
                + " of " + FileAddress.show(file) + "; earlier revisions keep them until: attune cluster compact";
    }
}
