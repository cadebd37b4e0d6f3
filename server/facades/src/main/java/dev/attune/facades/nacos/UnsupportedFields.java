package dev.attune.facades.nacos;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The parameters and gRPC fields that Nacos acts on and Attune does not. A request that sets one is refused. */
final class UnsupportedFields {
    private static final String CANARY = "a canary rule of the file, see attune canary --help";

    /** The alternative for each field. */
    private static final Map<String, String> ALL = Collections.unmodifiableMap(new TreeMap<>(Map.of(
            "encryptedDataKey", "values written as {secret}value, which the server encrypts",
            "schema", "a JSON Schema, see attune file settings --help",
            "grayName", CANARY,
            "grayRuleExp", CANARY,
            "export", "attune environment export",
            "exportV2", "attune environment export",
            "import", "attune apply --from nacos",
            "clone", "attune environment export, then attune apply",
            "delType", "one request for each dataId")));

    private UnsupportedFields() {}

    static Set<String> names() {
        return ALL.keySet();
    }

    /**
     * Fails with {@code INVALID_ARGUMENT} if one of the fields is set.
     *
     * @param fields returns the value of a field, or the empty string
     * @param write whether the request changes a configuration
     */
    static void requireNone(UnaryOperator<String> fields, boolean write) {
        ALL.forEach((name, alternative) -> {
            String value = fields.apply(name);
            if (!value.isBlank() && !value.equals("false")) throw refuse(name, alternative);
        });
        // In a read, the tag is a label of the client.
        if (write && !fields.apply("tag").isEmpty())
            throw refuse("tag", "a canary rule of the file for the label tag, see attune canary --help");
    }

    private static AttuneException refuse(String name, String alternative) {
        return new AttuneException(
                ErrorCode.INVALID_ARGUMENT, name + ": not supported (expected: " + alternative + ")");
    }
}
