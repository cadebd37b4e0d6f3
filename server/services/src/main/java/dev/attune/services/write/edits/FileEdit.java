package dev.attune.services.write.edits;

import dev.attune.config.change.CanaryEdit;
import dev.attune.config.change.SettingsEdit;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.format.Format;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.Reversal;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.write.undo.RollbackIntent;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A requested edit of one file. Every protocol translates its writes into this type. */
public sealed interface FileEdit {
    /** Returns the edit that undoes a write. It conflicts only with later writes of the same keys. */
    static FileEdit undo(Coordinate file, long before, long after) {
        return undo(file, before, after, false);
    }

    /** @param keepsLaterValues see {@link RollbackIntent.Undo} */
    static FileEdit undo(Coordinate file, long before, long after, boolean keepsLaterValues) {
        if (before == 0) return new Delete(file, after, false);
        return new RollBack(
                file,
                after == 0 ? 0 : ReleaseMetadata.ANY_BASE,
                before,
                new RollbackIntent.Undo(after, keepsLaterValues));
    }

    Coordinate file();

    /** Returns the keys that the author has named. They count as written even if they keep their values. */
    default KeySet namedKeys() {
        return this instanceof EditKeys edit ? KeySet.of(edit.keys()) : KeySet.NONE;
    }

    /** Returns the writes that the edit takes back; null if it is no rollback. */
    default @Nullable Reversal reversal() {
        return null;
    }

    default boolean isUndo() {
        return this instanceof RollBack back && back.intent() instanceof RollbackIntent.Undo;
    }

    /** Returns the release that must be current: 0 for no file, or {@link ReleaseMetadata#ANY_BASE}. */
    default long base() {
        return ReleaseMetadata.ANY_BASE;
    }

    /** Returns whether the edit can give all instances other values, so that they have something to vote on. */
    default boolean changesValuesForAll() {
        return this instanceof ReleaseCanary || !(this instanceof OfCanary || this instanceof Reencrypt);
    }

    /** Returns the action of the audit record, if this edit is written alone. */
    default String auditAction() {
        return "file.publish";
    }

    default String auditDetail(String message) {
        return message;
    }

    default String auditTarget() {
        return file().toString();
    }

    /**
     * Releases a content as its author wrote it. Marked secrets are encrypted. Without a base, tuned values are kept.
     *
     * @param format the format to store in the file's settings; null to keep the setting
     * @param servedType see {@link FileSnapshot#requestedType}
     */
    record Put(
            Coordinate file,
            long base,
            Bytes content,
            @Nullable Format format,
            @Nullable String servedType) implements FileEdit {
        public Put(Coordinate file, long base, Bytes content) {
            this(file, base, content, null, null);
        }
    }

    /**
     * Releases exactly these bytes, whose secrets are already encrypted, such as the approved content of a change.
     *
     * @param settings the settings to plan with, which the caller stores; null for the stored settings
     * @param suppliedSecrets the ciphertexts that a schema may check; see {@link Document#suppliedSecrets}
     * @param declares the keys whose tuned values in the content become the declared ones
     */
    record PutEncrypted(
            Coordinate file,
            long base,
            Bytes content,
            @Nullable SettingsEdit settings,
            Set<String> suppliedSecrets,
            @Nullable Reversal reversal,
            List<String> declares)
            implements FileEdit {
        public PutEncrypted(
                Coordinate file,
                long base,
                Bytes content,
                @Nullable SettingsEdit settings,
                Set<String> suppliedSecrets) {
            this(file, base, content, settings, suppliedSecrets, null, List.of());
        }

        public PutEncrypted(Coordinate file, long base, Bytes content) {
            this(file, base, content, null, Set.of());
        }
    }

    /** Sets or removes keys of the current content. A secret stays secret, and order and comments stay. */
    record EditKeys(Coordinate file, long base, List<KeyEdit> keys) implements FileEdit {}

    /** Encrypts the secrets of the current content again, with the node's first key; with {@code credentials}, its plaintext credentials instead. */
    record Reencrypt(Coordinate file, boolean credentials) implements FileEdit {}

    /**
     * Makes a new release from an earlier one; see {@link dev.attune.services.write.undo}.
     *
     * @param force also if a file that it imports was deleted
     */
    record RollBack(Coordinate file, long base, long release, RollbackIntent intent, boolean force)
            implements FileEdit {
        public RollBack(Coordinate file, long base, long release, RollbackIntent intent) {
            this(file, base, release, intent, false);
        }

        public RollBack(Coordinate file, long base, long release) {
            this(file, base, release, new RollbackIntent.ToRelease());
        }

        @Override
        public Reversal reversal() {
            return new Reversal(release, intent instanceof RollbackIntent.Undo undo ? undo.release() : null);
        }

        @Override
        public String auditAction() {
            return "file.rollback";
        }

        @Override
        public String auditDetail(String message) {
            return "to release " + release + (message.isEmpty() ? "" : ": " + message);
        }
    }

    /** Deletes the file and keeps its releases. Without {@code force}, no other file may import it or have it as its schema. */
    record Delete(Coordinate file, long base, boolean force) implements FileEdit {
        @Override
        public String auditAction() {
            return "file.delete";
        }
    }

    /** An edit of one canary rule. */
    sealed interface OfCanary extends FileEdit {
        String ruleName();

        @Override
        default String auditTarget() {
            return file() + " " + ruleName();
        }
    }

    /**
     * Releases a content to the instances of a canary rule only.
     *
     * @param replaced what the rule must still be; null for anything
     */
    record PutCanary(
            Coordinate file,
            long base,
            GrayDraft rule,
            Bytes content,
            @Nullable String servedType,
            CanaryEdit.@Nullable Replaced replaced)
            implements OfCanary {
        @Override
        public String ruleName() {
            return rule.name();
        }

        @Override
        public String auditAction() {
            return "gray.publish";
        }
    }

    /** Changes which instances a canary rule selects. */
    record SetCanaryAudience(Coordinate file, GrayDraft rule) implements OfCanary {
        @Override
        public String ruleName() {
            return rule.name();
        }

        @Override
        public String auditAction() {
            return "gray.change";
        }
    }

    /** Removes a canary rule. */
    record DropCanary(Coordinate file, String ruleName) implements OfCanary {
        @Override
        public String auditAction() {
            return "gray.drop";
        }
    }

    /**
     * Gives the release of a canary rule to all instances. With {@code force}, this may undo later releases.
     *
     * @param reviewed what the rule must contain; null for any content
     */
    record ReleaseCanary(
            Coordinate file,
            String ruleName,
            boolean force,
            @Nullable Reviewed reviewed) implements OfCanary {
        /** The content of a rule, and the release that was current, when a change was requested. */
        public record Reviewed(long base, Bytes content) {}

        @Override
        public String auditAction() {
            return "gray.promote";
        }
    }
}
