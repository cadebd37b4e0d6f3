/** A sample Spring Boot service that applies configuration changes while it runs. */
@NullMarked
package dev.attune.examples.orders;

import org.jspecify.annotations.NullMarked;
