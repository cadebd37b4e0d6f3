package dev.attune.client.config;

import dev.attune.model.AttuneException;
import dev.attune.model.config.InstanceSpec;

/**
 * Thrown when a subscription starts without a configuration: no node responds or accepts the token and there is no
 * offline cache, or a node refuses the subscription or has no file for it. The subscription is closed.
 */
public final class MissingConfigException extends AttuneException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    MissingConfigException(InstanceSpec instance, AttuneException cause) {
        super(
                cause.code(),
                "No configuration for " + instance.environment() + "/" + instance.application() + ": "
                        + cause.getMessage() + " (to start without it, subscribe through client.optional())");
        this.reason = String.valueOf(cause.getMessage());
    }

    /** Returns why there is no configuration, without advice that suits only the SDK. */
    public String reason() {
        return reason;
    }
}
