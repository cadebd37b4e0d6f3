package dev.attune.config.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.JsonNodePath;
import com.networknt.schema.JsonValidator;
import com.networknt.schema.ValidationMessage;
import dev.attune.config.format.SecretSyntax;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Skips the schema keywords whose result depends on the plaintext of an encrypted value. A violation that remains holds for every
 * plaintext. An instance serves one validation. Not thread-safe.
 */
final class EncryptedValueSkipper {
    private static final Set<String> VALUE_KEYWORDS = Set.of(
            "type",
            "enum",
            "const",
            "pattern",
            "format",
            "minLength",
            "maxLength",
            "minimum",
            "maximum",
            "exclusiveMinimum",
            "exclusiveMaximum",
            "multipleOf",
            "contentEncoding",
            "contentMediaType");
    private static final Set<String> UNEVALUATED = Set.of("unevaluatedProperties", "unevaluatedItems");
    // A ciphertext has one of these types exactly if its plaintext has.
    private static final Set<String> KNOWN_TYPES = Set.of("string", "object", "array");

    // The values for which it is unknown which subschemas apply.
    private final Set<JsonNodePath> undecided = new LinkedHashSet<>();
    // The first skipped keyword that the result of the current keyword depends on.
    private @Nullable JsonNodePath firstSkipped;

    /** Returns whether a keyword with this argument is skipped for some values. */
    static boolean maySkip(String keyword, JsonNode argument) {
        if (keyword.equals("type")) return !KNOWN_TYPES.contains(argument.asText());
        return VALUE_KEYWORDS.contains(keyword) || UNEVALUATED.contains(keyword);
    }

    /** Returns whether a tree contains an encrypted value, and reports the steps of the search. */
    static boolean containsEncrypted(JsonNode node, LongConsumer steps) {
        String text = node.isTextual() ? node.textValue() : "";
        steps.accept(1L + text.length() / ViolationLimiter.CHARACTERS_PER_STEP);
        for (JsonNode child : node) if (containsEncrypted(child, steps)) return true;
        return !SecretSyntax.findEncrypted(text).isEmpty();
    }

    Set<ValidationMessage> validate(
            JsonValidator keyword,
            BoundedValidationContext context,
            JsonNode node,
            JsonNode root,
            JsonNodePath location) {
        JsonNodePath earlier = firstSkipped;
        firstSkipped = null;
        Set<ValidationMessage> found = Set.of();
        if (needsPlaintext(keyword.getKeyword(), context, node, location)) {
            firstSkipped = keyword.getEvaluationPath();
        } else {
            found = keyword.validate(context, node, root, location);
            if (firstSkipped != null && isUndecided(keyword, firstSkipped, found)) {
                undecided.add(location);
                found = Set.of();
            }
        }
        if (earlier != null || !found.isEmpty()) firstSkipped = earlier;
        return found;
    }

    private boolean needsPlaintext(
            String keyword, BoundedValidationContext context, JsonNode node, JsonNodePath location) {
        if (UNEVALUATED.contains(keyword)) return undecided.contains(location);
        boolean readsValue =
                node.isTextual() ? VALUE_KEYWORDS.contains(keyword) : keyword.equals("enum") || keyword.equals("const");
        return readsValue && containsEncrypted(node, context::countSteps);
    }

    /** A skipped keyword counts as a match, and these keywords can fail because a subschema matches. */
    private static boolean isUndecided(JsonValidator keyword, JsonNodePath skipped, Set<ValidationMessage> found) {
        JsonNodePath path = keyword.getEvaluationPath();
        return switch (keyword.getKeyword()) {
            case "not", "contains" -> !found.isEmpty();
            case "if" -> skipped.startsWith(path);
            case "oneOf" ->
                found.stream()
                        .anyMatch(each ->
                                "oneOf.indexes".equals(each.getMessageKey()) && path.equals(each.getEvaluationPath()));
            default -> false;
        };
    }
}
