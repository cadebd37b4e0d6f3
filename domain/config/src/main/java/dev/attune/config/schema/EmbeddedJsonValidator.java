package dev.attune.config.schema;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.ContentMediaTypeValidator;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.JsonNodePath;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.ValidationContext;
import com.networknt.schema.ValidationMessage;
import dev.attune.config.record.JsonFactories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;

/** Checks {@code "contentMediaType": "application/json"} of draft 7. The library would build a tree of each value and retain its field names. */
final class EmbeddedJsonValidator extends ContentMediaTypeValidator {
    static final String MEDIA_TYPE = "application/json";
    private static final JsonFactory JSON = JsonFactories.builder().build();

    private final boolean base64;

    EmbeddedJsonValidator(
            SchemaLocation location, JsonNodePath path, JsonNode node, JsonSchema parent, ValidationContext context) {
        super(location, path, node, parent, context);
        base64 = parent.getSchemaNode().path("contentEncoding").asText().equals("base64");
    }

    @Override
    public Set<ValidationMessage> validate(
            ExecutionContext context, JsonNode node, JsonNode root, JsonNodePath location) {
        if (!node.isTextual() || isValid(node.asText())) return Set.of();
        return Set.of(message()
                .instanceNode(node)
                .instanceLocation(location)
                .locale(context.getExecutionConfig().getLocale())
                .failFast(context.isFailFast())
                .arguments(MEDIA_TYPE)
                .build());
    }

    private boolean isValid(String value) {
        try (JsonParser parser = JSON.createParser(
                base64 ? new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8) : value)) {
            parser.nextToken();
            parser.skipChildren().finishToken();
            return true;
        } catch (IllegalArgumentException e) {
            // The keyword contentEncoding reports invalid Base64.
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
