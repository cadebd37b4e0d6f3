package dev.attune.testkit.spring;

import java.util.stream.Stream;
import org.springframework.context.annotation.DeferredImportSelector;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Imports the auto-configuration of validation, which Spring Boot 4 has moved. The slice's list of imports cannot name
 * both classes, because Spring Boot 2.7 has no optional entries.
 */
final class ValidationSelector implements DeferredImportSelector {
    @Override
    public String[] selectImports(AnnotationMetadata test) {
        return Stream.of(
                        "org.springframework.boot.autoconfigure.validation.ValidationAutoConfiguration",
                        "org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration")
                .filter(name -> ClassUtils.isPresent(name, null))
                .toArray(String[]::new);
    }
}
