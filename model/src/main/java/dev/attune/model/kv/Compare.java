package dev.attune.model.kv;

import dev.attune.model.Bytes;

/**
 * A condition of a transaction. It is true if every key in {@code range} satisfies it. As in etcd, a range without keys
 * compares like one key whose version, revisions and lease are 0, and a value comparison on it is false.
 *
 * @param number the operand for every target except {@link Target#VALUE}
 * @param value the operand for {@link Target#VALUE}; empty otherwise
 */
public record Compare(KeyRange range, Target target, Relation relation, long number, Bytes value) {
    /** The field to compare. The ordinal is the wire number, as in etcd. */
    public enum Target {
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        VALUE,
        LEASE
    }

    /** The comparison operator. The ordinal is the wire number, as in etcd. */
    public enum Relation {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL
    }

    /** Returns a condition that compares a key's version, revision or lease id with a number. */
    public static Compare number(Bytes key, Target target, Relation relation, long number) {
        return new Compare(KeyRange.key(key), target, relation, number, Bytes.EMPTY);
    }

    /** Returns a condition that the key was last modified at {@code revision}; 0 means that it does not exist. */
    public static Compare modRevisionIs(Bytes key, long revision) {
        return number(key, Target.MOD_REVISION, Relation.EQUAL, revision);
    }

    /** Returns a condition that the key does not exist. */
    public static Compare absent(Bytes key) {
        return number(key, Target.VERSION, Relation.EQUAL, 0);
    }

    /** Returns a condition that the key exists. */
    public static Compare exists(Bytes key) {
        return number(key, Target.VERSION, Relation.GREATER, 0);
    }

    /** Returns a condition that the key has this value. */
    public static Compare valueIs(Bytes key, Bytes value) {
        return new Compare(KeyRange.key(key), Target.VALUE, Relation.EQUAL, 0, value);
    }
}
