package dev.attune.config.release;

/** A safety rule that a write skips at the request of its author or client. */
public enum Exemption {
    /** An unmarked value is stored in plaintext, even if it replaces a secret. */
    PLAINTEXT,
    /** Approvals and freezes do not apply. The write is audited and announced as an emergency release. */
    EMERGENCY,
    /** A protected environment tests the write on no canary, because its client cannot wait for minutes. */
    CANARY,
    /** Its effect is intended, as with a maintenance page: it gets no stage, and the bake time accepts the usual signs of such an effect. */
    INTENDED
}
