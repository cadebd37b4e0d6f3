package dev.attune.config.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SpellingAlignerTest {
    private static final FileSchema SCHEMA = schema("""
        {"$defs": {"small": {"type": "integer", "maximum": 100}, "client": {"properties": {"read-timeout": {"$ref": "#/$defs/small"}}}},
         "allOf": [{"properties": {"server.port": {"$ref": "#/$defs/small"}}}],
         "properties": {
           "self": {"$ref": "#"},
           "cache": {"type": "boolean"},
           "routes": {"type": "array", "items": {"$ref": "#/$defs/client"}},
           "clients": {"additionalProperties": {"$ref": "#/$defs/client"}},
           "log": {"properties": {"level": {"additionalProperties": {"$ref": "#/$defs/small"}}}},
           "db": {"properties": {"pool": {"properties": {"max-size": {"$ref": "#/$defs/small"}}}}}}}
        """);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server.port: %s",
                "server: {port: %s, host: a}",
                "routes[0].readTimeout: %s\nroutes[0].uri: a\nroutes[1].uri: b",
                "clients.billing.read-timeout: %s",
                "clients: {example.com: {readTimeout: %s}}",
                "log.level.com.example: %s\nlog.level.com.example.orders: 1",
                "cache: true\ncache.size: 900\ndb.pool.maxSize: %s",
                "db.pool.maxSize: %s\ndb: {pool: {max-size: 1}}",
                "db.pool.maxSize: 1\ndb: {pool: {max-size: %s}}",
                "db: {a: 1}\ndb.pool.maxSize: 1\n---\nspring.config.activate.on-profile: eu\ndb: {pool.maxSize: %s}"
            })
    void value_isCheckedWhereverItIs(String content) {
        assertChecked(content);
    }

    @Test
    void randomNestingAndSpelling_isChecked() {
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            String content = List.of("max-size", "maxSize", "MAX_SIZE").get(random.nextInt(3)) + ": %s";
            for (String name : List.of("pool", "db", "self", "self")) {
                String spelled = random.nextBoolean() ? name : name.toUpperCase(Locale.ROOT);
                content = random.nextBoolean() ? spelled + "." + content : spelled + ": {" + content + ", other: 900}";
            }
            assertChecked(content);
            assertThat(SCHEMA.countCheckedKeys(read(content.formatted(5))))
                    .as("seed 1: %s", content)
                    .isEqualTo(1);
        }
    }

    @Test
    void misspelledKeyword_isNamedUnlikePropertiesAndExtensions() {
        FileSchema schema = schema("""
            {"$id": "urn:a", "$comment": "", "title": "", "x-type": 1, "markdownDescription": "", "minProperties": 1, "default": {"typo": 1},
             "properties": {"max": {"maximun": 5, "examples": [], "deprecated": true, "nullable": true}}}
            """);

        assertThat(schema.describeMisspelledKeywords())
                .singleElement()
                .asString()
                .contains("maximun", "Did you mean maximum?");
    }

    private static void assertChecked(String content) {
        assertThatCode(() -> check(content.formatted(5))).as(content).doesNotThrowAnyException();
        assertThatCode(() -> check(content.formatted(500))).as(content).hasMessageContaining("maximum value of 100");
    }

    private static void check(String content) {
        Document document = read(content);
        SCHEMA.check(document);
        SCHEMA.checkOtherSpellings(document, false);
        assertThat(document.trees()).isEqualTo(read(content).trees());
    }

    private static Document read(String content) {
        return Document.read("a.yaml", Bytes.utf8(content));
    }

    private static FileSchema schema(String text) {
        return FileSchema.of("a.schema.json", Bytes.utf8(text));
    }
}
