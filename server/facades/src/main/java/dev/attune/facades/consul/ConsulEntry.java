package dev.attune.facades.consul;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A key with what Consul knows of it. Flags, the session that holds it, and how often it was locked lie in keys of their
 * own behind it, whose names are the key's, a zero byte and a word: a watch or a delete of the key covers them too.
 *
 * @param flags as the client wrote them; 0 for none
 * @param session that holds it; empty for none
 * @param modifyIndex the revision of the last write, or of the end of the session that held the key after it
 */
record ConsulEntry(KeyValue stored, String flags, String session, long lockIndex, long modifyIndex) {
    static final String NO_FLAGS = "0";
    private static final Bytes FLAGS = Bytes.utf8("\0flags");
    private static final Bytes HOLDER = Bytes.utf8("\0holder");
    private static final Bytes LOCKED = Bytes.utf8("\0locked");

    /** Returns strings that differ between any two entries, without the value. */
    List<String> identify() {
        return List.of(
                new String(stored.key().unsafeArray(), StandardCharsets.ISO_8859_1),
                stored.modRevision() + " " + modifyIndex + " " + lockIndex,
                flags,
                session);
    }

    static Bytes flags(Bytes key) {
        return key.concat(FLAGS);
    }

    static Bytes holder(Bytes key) {
        return key.concat(HOLDER);
    }

    /** Returns the key that holds the LockIndex. Earlier versions wrote no value and counted by its version. */
    static Bytes locked(Bytes key) {
        return key.concat(LOCKED);
    }

    /** The key and what lies behind it. */
    static KeyRange range(Bytes key) {
        return new KeyRange(key, key.concat(Bytes.wrap(new byte[] {1})));
    }

    /** The entries of a range that was read whole, in order. */
    static List<ConsulEntry> all(List<KeyValue> read) {
        List<ConsulEntry> entries = new ArrayList<>();
        for (KeyValue each : read) {
            ConsulEntry last = entries.isEmpty() ? null : entries.get(entries.size() - 1);
            ConsulEntry more = last == null ? null : last.with(each);
            if (more != null) entries.set(entries.size() - 1, more);
            else if (!isBehind(each.key())) entries.add(new ConsulEntry(each, NO_FLAGS, "", 0, each.modRevision()));
        }
        return entries;
    }

    /** This entry with what a key behind it says; null when the key is another's. */
    private @Nullable ConsulEntry with(KeyValue behind) {
        Bytes key = stored.key();
        if (behind.key().equals(flags(key)))
            return new ConsulEntry(stored, behind.value().toUtf8(), session, lockIndex, modifyIndex);
        if (behind.key().equals(holder(key)))
            return new ConsulEntry(stored, flags, behind.value().toUtf8(), lockIndex, modifyIndex);
        if (behind.key().equals(locked(key)))
            return new ConsulEntry(stored, flags, session, readLockIndex(behind), modifyIndex);
        return null;
    }

    private static long readLockIndex(KeyValue locked) {
        String value = locked.value().toUtf8();
        return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : locked.version();
    }

    /** Returns the key or prefix. Refuses a zero byte, with which a client could name the flags or the lock of another key. */
    static Bytes requireValidName(Bytes key) {
        for (int i = 0; i < key.size(); i++)
            if (key.at(i) == 0) throw ConsulReplies.invalid("Invalid key (expected: no zero byte)");
        return key;
    }

    private static boolean isBehind(Bytes key) {
        String text = key.toUtf8();
        if (text.indexOf(0) < 0) return false;
        return text.endsWith(FLAGS.toUtf8()) || text.endsWith(HOLDER.toUtf8()) || text.endsWith(LOCKED.toUtf8());
    }

    /** Returns whether the key was locked once and is not locked now. */
    boolean isUnlocked() {
        return lockIndex > 0 && session.isEmpty();
    }

    /** Returns this entry with a ModifyIndex of at least this revision. */
    ConsulEntry modifiedAt(long revision) {
        return new ConsulEntry(stored, flags, session, lockIndex, Math.max(modifyIndex, revision));
    }

    /** @param withValue transactions do not repeat what they wrote */
    ObjectNode json(boolean withValue) {
        ObjectNode json = Json.object()
                .put("LockIndex", lockIndex)
                .put("Key", stored.key().toUtf8())
                .put("Flags", new BigInteger(flags));
        if (withValue && !stored.value().isEmpty())
            json.put("Value", Base64.getEncoder().encodeToString(stored.value().unsafeArray()));
        else json.putNull("Value");
        if (!session.isEmpty()) json.put("Session", session);
        return json.put("CreateIndex", stored.createRevision()).put("ModifyIndex", modifyIndex);
    }
}
