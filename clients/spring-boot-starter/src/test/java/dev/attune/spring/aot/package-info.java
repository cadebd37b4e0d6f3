/** A test application for Spring's ahead-of-time (AOT) processing. */
@org.jspecify.annotations.NullMarked
package dev.attune.spring.aot;
