package dev.attune.facades.nacos;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;

/**
 * Maps Nacos' names to files: a namespace is an environment, a group an application, and a dataId a file.
 *
 * @param publicEnvironment the environment of the public namespace
 */
record NacosAddressMapper(String publicEnvironment) {
    private static final String PUBLIC = "public";

    /** The file of a configuration; fails with {@code INVALID_ARGUMENT} for a name that no file can have. */
    Coordinate file(ConfigKey key) {
        try {
            return new Coordinate(environment(key.tenant()), key.group(), Coordinate.DEFAULT_CLUSTER, key.dataId());
        } catch (IllegalArgumentException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "namespace, group or dataId cannot be the name of an environment, an application or a file: "
                            + e.getMessage(),
                    e);
        }
    }

    String environment(String tenant) {
        try {
            return tenant.isEmpty() || tenant.equals(PUBLIC) ? publicEnvironment : Names.require("namespace", tenant);
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
        }
    }

    /** The id of an environment's namespace. */
    String tenant(String environment) {
        return environment.equals(publicEnvironment) ? "" : environment;
    }
}
