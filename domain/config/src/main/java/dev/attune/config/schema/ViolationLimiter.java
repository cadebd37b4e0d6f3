package dev.attune.config.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.AbstractKeyword;
import com.networknt.schema.AnnotationKeyword;
import com.networknt.schema.ContentMediaTypeValidator;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.FormatKeyword;
import com.networknt.schema.FormatValidator;
import com.networknt.schema.JsonMetaSchema;
import com.networknt.schema.JsonNodePath;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonValidator;
import com.networknt.schema.Keyword;
import com.networknt.schema.PathType;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.ValidationContext;
import com.networknt.schema.ValidationMessage;
import com.networknt.schema.Vocabularies;
import com.networknt.schema.Vocabulary;
import com.networknt.schema.i18n.DefaultMessageSource;
import dev.attune.config.record.Excerpts;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Limits the violations that a schema keyword retains. The library collects all of them, and 200 alternatives for each of 20,000 list
 * elements make four million. A truncated result is never empty, so the limit does not change whether a file is valid.
 * It also passes keywords to the {@link EncryptedValueSkipper}.
 */
record ViolationLimiter(JsonValidator target, int subschemas, boolean limited) implements JsonValidator {
    /** Stands for the violations that were dropped. */
    static final ValidationMessage DROPPED = ValidationMessage.builder()
            .type("dropped")
            .instanceLocation(new JsonNodePath(PathType.JSON_POINTER))
            .messageSupplier(() -> "too many violations to list")
            .build();

    static final int CHARACTERS_PER_STEP = 16;

    // One for each key of the largest file.
    private static final int RETAINED_MAX = 50_000;
    private static final int EXAMPLES = 9;

    private static final String RETAINED = "attune.retainedViolations";
    // The keywords that apply to containers or subschemas. Their work counts as steps.
    private static final Set<String> LIMITED = Set.of(
            "$ref",
            "$dynamicRef",
            "$recursiveRef",
            "not",
            "contains",
            "minContains",
            "maxContains",
            "minItems",
            "maxItems",
            "uniqueItems",
            "minProperties",
            "maxProperties",
            "allOf",
            "anyOf",
            "oneOf",
            "if",
            "items",
            "prefixItems",
            "properties",
            "patternProperties",
            "additionalProperties",
            "additionalItems",
            "unevaluatedItems",
            "unevaluatedProperties",
            "propertyNames",
            "required",
            "dependentRequired",
            "dependentSchemas",
            "dependencies");
    // The keywords that copy text of any length into each violation.
    private static final Set<String> QUOTING =
            Set.of("not", "contains", "minContains", "maxContains", "dependencies", "const", "oneOf");
    // The keywords that write out the digits of numbers.
    private static final Set<String> EXPANDING = Set.of("enum", "multipleOf");
    // The keywords that read a string as a number.
    private static final Set<String> NUMERIC =
            Set.of("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf");
    // The formats that backtrack, or expand the value. Their work counts as quadratic.
    private static final Set<String> COSTLY_FORMATS =
            Set.of("email", "idn-email", "idn-hostname", "style", "utc-millisec");

    /** Returns the same dialect with keywords that limit their violations and count towards the {@link SchemaBudget}. */
    static JsonMetaSchema limit(JsonMetaSchema dialect) {
        return JsonMetaSchema.builder(dialect)
                .keywords(all -> all.replaceAll((name, keyword) -> limit(keyword)))
                // The default factory retains the name of every unknown keyword.
                .unknownKeywordFactory((name, context) -> limit(new AnnotationKeyword(name)))
                .formatKeywordFactory(formats -> new FormatKeyword(formats) {
                    @Override
                    public JsonValidator newValidator(
                            SchemaLocation location,
                            JsonNodePath path,
                            JsonNode node,
                            JsonSchema parent,
                            ValidationContext context) {
                        return new ViolationLimiter(
                                super.newValidator(location, path, node, parent, context), 0, false);
                    }
                })
                .vocabularyFactory(iri -> new Vocabulary(
                        iri,
                        Vocabularies.getVocabulary(iri).getKeywords().stream()
                                .map(ViolationLimiter::limit)
                                .toArray(Keyword[]::new)))
                .build();
    }

    private static Keyword limit(Keyword keyword) {
        // The library replaces this keyword only through its own factory.
        if (keyword.getValue().equals("format")) return keyword;
        return new AbstractKeyword(keyword.getValue()) {
            @Override
            public JsonValidator newValidator(
                    SchemaLocation location,
                    JsonNodePath path,
                    JsonNode node,
                    JsonSchema parent,
                    ValidationContext context)
                    throws Exception {
                if (EXPANDING.contains(getValue())) NumberLimit.check(node);
                SchemaBudget.of(context).countKeyword(getValue(), location, node);
                JsonValidator validator = keyword.newValidator(location, path, node, parent, context);
                if (validator instanceof ContentMediaTypeValidator
                        && node.asText().equals(EmbeddedJsonValidator.MEDIA_TYPE))
                    validator = new EmbeddedJsonValidator(location, path, node, parent, context);
                boolean limited = LIMITED.contains(getValue());
                return limited || EncryptedValueSkipper.maySkip(getValue(), node)
                        ? new ViolationLimiter(validator, node.size(), limited)
                        : validator;
            }
        };
    }

    @Override
    public Set<ValidationMessage> validate(
            ExecutionContext context, JsonNode node, JsonNode root, JsonNodePath location) {
        if (node.isTextual() && NUMERIC.contains(getKeyword())) NumberLimit.checkDigits(node.textValue(), location);
        if (EXPANDING.contains(getKeyword())) checkNumbers(context, node);
        if (target instanceof FormatValidator format
                && COSTLY_FORMATS.contains(format.getSchemaNode().asText())) {
            long length = node.asText().length();
            countSteps(context, length / CHARACTERS_PER_STEP * length / CHARACTERS_PER_STEP);
        }
        Map<String, Object> state = context.getCollectorContext().getCollectorMap();
        int earlier = (Integer) state.getOrDefault(RETAINED, 0);
        if (limited) countSteps(context, 1L + subschemas + node.size());
        Set<ValidationMessage> found = evaluate(context, node, root, location);
        if (!found.isEmpty()) found = shorten(context, found, node);
        if (!found.isEmpty() && earlier + found.size() > RETAINED_MAX)
            found = truncate(found, earlier < RETAINED_MAX ? EXAMPLES : 0);
        state.put(RETAINED, earlier + found.size());
        return found;
    }

    private void checkNumbers(ExecutionContext context, JsonNode node) {
        countSteps(context, node.size());
        NumberLimit.check(node);
        if (getKeyword().equals("multipleOf")) NumberLimit.checkText(node.asText());
    }

    private Set<ValidationMessage> evaluate(
            ExecutionContext context, JsonNode node, JsonNode root, JsonNodePath location) {
        return context instanceof BoundedValidationContext bounded
                ? bounded.evaluate(target, node, root, location)
                : target.validate(context, node, root, location);
    }

    private static void countSteps(ExecutionContext context, long steps) {
        if (context instanceof BoundedValidationContext bounded) bounded.countSteps(steps);
    }

    /** Limits the size of this keyword's own violations. */
    private Set<ValidationMessage> shorten(ExecutionContext context, Set<ValidationMessage> found, JsonNode node) {
        if (getKeyword().equals("propertyNames") && context instanceof BoundedValidationContext bounded)
            found.forEach(each -> bounded.countNameViolation(each));
        // The violation of an enum retains its own copy of an array.
        if (!QUOTING.contains(getKeyword()) && !(getKeyword().equals("enum") && node.isArray())) return found;
        Set<ValidationMessage> copies = new LinkedHashSet<>();
        for (ValidationMessage each : found) {
            boolean own = each.getEvaluationPath() != null
                    && each.getEvaluationPath().getNameCount()
                            <= getEvaluationPath().getNameCount();
            copies.add(own && each.getArguments() != null ? copyWithExcerpts(context, each, node) : each);
        }
        return copies;
    }

    private static ValidationMessage copyWithExcerpts(
            ExecutionContext context, ValidationMessage violation, JsonNode node) {
        Object[] arguments = violation.getArguments().clone();
        for (int i = 0; i < arguments.length; i++) {
            if (!(arguments[i] instanceof String text)) continue;
            countSteps(context, text.length() / CHARACTERS_PER_STEP);
            arguments[i] = Excerpts.truncate(text, FileSchema.QUOTE_LENGTH_MAX);
        }
        String key = violation.getMessageKey();
        Locale locale = context.getExecutionConfig().getLocale();
        return ValidationMessage.builder()
                .type(violation.getType())
                .messageKey(key)
                .instanceLocation(violation.getInstanceLocation())
                .instanceNode(node)
                .evaluationPath(violation.getEvaluationPath())
                .arguments(arguments)
                .messageFormatter(all -> DefaultMessageSource.getInstance().getMessage(key, locale, all))
                .build();
    }

    private static Set<ValidationMessage> truncate(Set<ValidationMessage> found, int examples) {
        if (examples == 0) return Set.of(DROPPED);
        Set<ValidationMessage> retained =
                new LinkedHashSet<>(found.stream().limit(examples).toList());
        retained.add(DROPPED);
        return retained;
    }

    @Override
    public void preloadJsonSchema() {
        target.preloadJsonSchema();
    }

    @Override
    public SchemaLocation getSchemaLocation() {
        return target.getSchemaLocation();
    }

    @Override
    public JsonNodePath getEvaluationPath() {
        return target.getEvaluationPath();
    }

    @Override
    public String getKeyword() {
        return target.getKeyword();
    }
}
