package dev.attune.services.instances.subscribe;

import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.PackedKeys;
import dev.attune.model.session.SessionProtocol;
import dev.attune.model.wire.Encoder;
import dev.attune.services.files.secrets.SecretAccess;
import dev.attune.services.files.secrets.SecretRead;
import dev.attune.services.files.secrets.Secrets;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An update shared by all subscribers that get the same content, so that its wire formats are cached for all of them.
 * Thread-safe.
 */
public final class SharedUpdate implements SubscriptionMessage {
    // Two strings and an entry in each of two maps.
    private static final int KEY_BYTES = 180;
    // The text, the keys and values that it holds, and both again in an encoded form.
    static final int TEXT_COPIES = 4;

    private final ConfigUpdate update;
    private final List<SecretRead> secretReads;
    private final Set<String> maskedFiles;
    private volatile @Nullable Bytes encoded;
    private volatile @Nullable Bytes text;
    private volatile @Nullable WeakReference<SharedUpdate> sameProposal;

    public SharedUpdate(ConfigUpdate update) {
        this(update, List.of(), Set.of());
    }

    private SharedUpdate(ConfigUpdate update, List<SecretRead> secretReads, Set<String> maskedFiles) {
        this.update = update;
        this.secretReads = secretReads;
        this.maskedFiles = maskedFiles;
    }

    /** Returns a stored update as subscribers with this access may see it. */
    static SharedUpdate reveal(
            Secrets secrets, String environment, String application, ConfigUpdate stored, SecretAccess access) {
        return new SharedUpdate(
                secrets.revealed(environment, application, stored, access),
                Secrets.findReads(environment, application, stored, access),
                Secrets.findMaskedFiles(stored, access));
    }

    /** Returns whether a secret in this file of the update was replaced by the mask. */
    public boolean isMasked(FileContent file) {
        return maskedFiles.contains(file.file());
    }

    /** Returns the secrets that the update contains in plaintext. */
    List<SecretRead> secretReads() {
        return secretReads;
    }

    public ConfigUpdate update() {
        return update;
    }

    /** Returns the cached {@link ConfigCodec} encoding. Concurrent first calls may each compute it. */
    public Bytes encoded() {
        Bytes bytes = encoded;
        if (bytes == null) {
            bytes = ConfigCodec.write(new Encoder(encodedBytesGuess()), update).toBytes();
            encoded = bytes;
        }
        return bytes;
    }

    /** Returns whether this update differs from a proposal only in its revisions. Subscribers that share both share the comparison. */
    public boolean repeats(SharedUpdate proposal) {
        WeakReference<SharedUpdate> known = sameProposal;
        if (known != null && known.refersTo(proposal)) return true;
        List<FileContent> proposed = proposal.update.files();
        if (update.complete()
                || !update.removed().equals(proposal.update.removed())
                || update.files().size() != proposed.size()) return false;
        for (int i = 0; i < proposed.size(); i++) if (!update.files().get(i).showsSameAs(proposed.get(i))) return false;
        sameProposal = new WeakReference<>(proposal);
        return true;
    }

    /** Returns the text for server-sent events. The result of the first caller's {@code render} is cached for all. */
    public Bytes text(Function<SharedUpdate, Bytes> render) {
        Bytes made = text;
        if (made == null) {
            made = render.apply(this);
            text = made;
        }
        return made;
    }

    /** Returns the size of the largest encoded form that was made so far. */
    long encodedBytes() {
        Bytes binary = encoded;
        Bytes json = text;
        return Math.max(binary == null ? 0 : binary.size(), json == null ? 0 : json.size());
    }

    /** Estimates the memory of this update, with one encoded form. */
    long bytes() {
        long bytes = 0;
        for (FileContent each : update.files()) bytes += bytesOf(each);
        return bytes;
    }

    /** Estimates the memory of one file in an update. */
    static long bytesOf(FileContent file) {
        long layers = 0;
        for (FileLayer each : file.layers()) layers += countCharacters(each);
        long text = Math.max(file.text().size(), layers);
        return TEXT_COPIES * Math.max(text, PackedKeys.countCharacters(file.keys()))
                + (file.keys() == null ? 0 : (long) KEY_BYTES * file.keys().size());
    }

    /** Returns a capacity that rarely has to double, which would take several times the memory of a large update. */
    private int encodedBytesGuess() {
        long bytes = 0;
        for (FileContent each : update.files())
            bytes += 512 + (each.keys() == null ? 1L : 2L) * each.text().size();
        return (int) Math.min(bytes, SessionProtocol.SERVER_MESSAGE_BYTES_MAX);
    }

    /** A layer is sent with every file that imports it, including the keys that the file overrides. */
    private static long countCharacters(FileLayer layer) {
        return Math.max(
                layer.text().size(),
                Math.max(PackedKeys.countCharacters(layer.keys()), PackedKeys.countCharacters(layer.replaced())));
    }
}
