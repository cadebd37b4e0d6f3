package dev.attune.cli.command.files;

import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.drafts.DraftRequest;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.command.support.ChangeEdits;
import dev.attune.model.config.Coordinate;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code --all-overlays} option of the commands that change keys. Filled by picocli. */
final class AllOverlaysOption {
    @Option(
            names = "--all-overlays",
            description = "Change the key in every overlay of the file too, in the same write.")
    private boolean all;

    ApiPath addTo(ApiPath path) {
        return path.flag("allOverlays", all);
    }

    /** Returns the words that follow the result of the default file. */
    String describe() {
        return all ? ", together with its overlays" : "";
    }

    /** Returns the edits of a change request. */
    List<ChangeRequest.Edit> toEdits(ChangeEdits edits, Coordinate file, List<DraftRequest.Edit> keys) {
        ChangeRequest.Edit own = edits.editKeys(file, keys);
        return all ? edits.withOverlays(file, own) : List.of(own);
    }
}
