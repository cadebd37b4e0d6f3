package dev.attune.services.write.settings;

import dev.attune.config.change.SettingsEdit;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.effect.RequiredApprovals;

/**
 * Keeps callers who are not administrators of an environment from bypassing its approvals, freezes and policies through
 * the settings of a file.
 */
final class SettingsGate {
    private SettingsGate() {}

    /**
     * Admits settings from a caller who is not an administrator of the environment. Settings that decide what clients
     * get may not change without approval. Neither may a schema.
     *
     * @param required the approvals of the strictest application that gets the file
     * @param hasContent whether the file has a release in any overlay, or content that was submitted for approval
     * @param nameIsTaken whether another public file has the same name
     */
    static void admitSettings(
            FileSnapshot snapshot,
            FileSettings wanted,
            RequiredApprovals required,
            boolean hasContent,
            boolean nameIsTaken,
            long nowMillis) {
        FileSettings now = snapshot.settings();
        SettingsEdit edit = new SettingsEdit(now, wanted);
        boolean dropsSchema = !now.schema().isEmpty() && !now.schema().equals(wanted.schema());
        boolean changesFormat =
                snapshot.format() != wanted.formatOf(snapshot.file().file());
        boolean changesPublic = now.shared() != wanted.shared();
        boolean affectsRelease = hasContent
                && (dropsSchema
                        || edit.dropsEnvironmentKey()
                        || changesFormat
                        || changesPublic
                        || edit.changesServedType());
        // Even a file without a release can hide another file from Nacos and Apollo clients.
        boolean affectsLookup = edit.changesAlias() || (changesPublic && nameIsTaken);
        if (!affectsRelease && !affectsLookup) return;
        snapshot.environment().requireNotFrozen(nowMillis);
        if (required.count() == 0) return;
        AttuneException refusal = new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "environment " + snapshot.file().environment()
                        + " requires approvals, so only its administrators may"
                        + " replace the schema of a file, change its format, remove an environment key, change whether the file is public"
                        + " or change its tags nacos.dataId and nacos.type");
        throw required.reader() == null ? refusal : required.reader().explain(refusal);
    }

    /**
     * Admits settings from a caller who is not an administrator of the environment, in an application that has
     * policies.
     */
    static void admitSettingsUnderPolicies(FileSnapshot snapshot, FileSettings wanted) {
        if (new SettingsEdit(snapshot.settings(), wanted).changesAlias())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "application " + snapshot.file().application()
                            + " has policies, so only administrators of its environment may change the tag nacos.dataId,"
                            + " which gives all Nacos clients another file at once");
    }
}
