/** The values that client and server share, and their wire format. */
module attune.model {
    requires static transitive org.jspecify;

    exports dev.attune.model;
    exports dev.attune.model.config;
    exports dev.attune.model.flags;
    exports dev.attune.model.kv;
    exports dev.attune.model.os;
    exports dev.attune.model.rollout;
    exports dev.attune.model.session;
    exports dev.attune.model.signal;
    exports dev.attune.model.text;
    exports dev.attune.model.tls;
    exports dev.attune.model.wire;
}
