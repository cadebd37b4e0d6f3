package dev.attune.spring.bind;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.validation.FieldError;

final class BindFailureFormatterTest {
    @Test
    void rejectedArray_isShownByItsElements() {
        var error = new FieldError("shop", "hosts", new String[0], false, null, null, "must not be empty");

        assertThat(BindFailureFormatter.describe(ConfigurationPropertyName.of("shop"), List.of(error)))
                .containsExactly("shop.hosts: [] (expected: must not be empty)");
    }
}
