package dev.attune.services.delivery.changes;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.config.FreeText;
import dev.attune.model.config.Release;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.edits.FileEdit;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The permissions, restrictions and metadata of a rollback whose files the server has chosen. */
final class RollbackRules {
    private RollbackRules() {}

    /** @param fallback the message if the caller gives none, which an emergency must */
    static ReleaseMetadata toMetadata(
            Principal caller, String message, String fallback, boolean emergency, long nowMillis) {
        if (message.length() > Release.MESSAGE_LENGTH_MAX / 2) throw FileRequests.invalid("message: too long");
        String reason = message.isEmpty() && !emergency ? fallback : FreeText.requireNoSecret("message", message);
        return new ReleaseMetadata(caller.name(), reason, nowMillis, ReleaseMetadata.ANY_BASE)
                .asRollback()
                .withExemptions(emergency ? Set.of(Exemption.EMERGENCY) : Set.of());
    }

    /** Returns the edits that the caller may release. The errors of a plan can reveal contents, so a preview plans only these. */
    static List<FileEdit> selectPermitted(Principal caller, Collection<FileEdit> edits) {
        return edits.stream()
                .filter(edit -> Stream.of(listVerbs(edit))
                        .allMatch(verb -> caller.rights().allows(verb, edit.file())))
                .toList();
    }

    /** A refusal names the file, which the caller may read and has not named. */
    static void requirePermissions(Principal caller, List<FileEdit> edits, boolean emergency) {
        for (FileEdit each : edits) {
            try {
                caller.require(each.file(), listVerbs(each));
                if (emergency) caller.require(each.file(), Verb.EMERGENCY);
            } catch (AttuneException e) {
                throw new AttuneException(e.code(), each.file() + ": " + e.getMessage(), e);
            }
        }
    }

    private static Verb[] listVerbs(FileEdit edit) {
        return edit instanceof FileEdit.Delete
                ? new Verb[] {Verb.ROLLBACK, Verb.EDIT, Verb.RELEASE}
                : new Verb[] {Verb.ROLLBACK};
    }
}
