/** Properties classes for tests of {@code @ConfigurationPropertiesScan}. */
@NullMarked
package dev.attune.spring.scanned;

import org.jspecify.annotations.NullMarked;
