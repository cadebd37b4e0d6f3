package dev.attune.cli.command.support;

import dev.attune.api.files.ExposedReleases;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.io.IOException;

/** Finds and purges the releases of a file that have one of its secrets in plaintext. */
public final class ExposedReleaseOffer {
    private ExposedReleaseOffer() {}

    /** Warns of such releases after a value was marked as a secret. On a terminal, offers to purge them. */
    public static void print(CommandContext context, Coordinate file) throws IOException {
        ExposedReleases exposed;
        try {
            exposed = find(context, file);
        } catch (AttuneException e) {
            // The write has succeeded, and an older node does not have the route.
            if (e.code() != ErrorCode.NOT_FOUND)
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
            context.terminal().say(purge(context, file, exposed, ""));
        else context.terminal().say("To delete them, run: attune file purge " + FileAddress.show(file) + " --exposed");
    }

    private static String describeOpenChanges(Coordinate file, ExposedReleases exposed) {
        return "The open change requests " + exposed.openChanges() + " show " + String.join(", ", exposed.keys())
                + " in plaintext. Reject them before a purge: attune change reject " + file.environment() + " "
                + exposed.openChanges().get(0);
    }

    /** Returns the releases and change requests that show a secret of the file. */
    public static ExposedReleases find(CommandContext context, Coordinate file) {
        return context.client()
                .get(ApiPath.file(file).resolve("exposed"), ExposedReleases.class)
                .body();
    }

    /** Purges the releases, and returns the text that says so. */
    public static String purge(CommandContext context, Coordinate file, ExposedReleases exposed, String message) {
        if (!exposed.openChanges().isEmpty())
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, describeOpenChanges(file, exposed));
        if (exposed.releases().isEmpty())
            return "no release of " + FileAddress.show(file) + " shows one of its secrets";
        for (long release : exposed.releases())
            context.client()
                    .call(ApiRequest.of(
                            "DELETE",
                            ApiPath.file(file).resolve("releases", release).query("message", message)));
        return "purged releases " + exposed.releases() + " of " + FileAddress.show(file)
                + "; earlier revisions keep them until: attune cluster compact";
    }
}
