package dev.attune.services.files.checks;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import org.junit.jupiter.api.Test;

final class SchemasTest {
    @Test
    void storedSchemaThatOnlyRelease9Accepted_isNamed() {
        var file = new Coordinate("prod", "orders", "default", "orders.schema.json");
        Bytes text = Bytes.utf8("{\"properties\": {\"v\": {\"$ref\": \"#/title\"}}, \"title\": \"t\"}");

        assertThatThrownBy(() -> new Schemas().compile(file, text))
                .hasMessageContainingAll("#/title", "correct the schema orders.schema.json");
    }
}
