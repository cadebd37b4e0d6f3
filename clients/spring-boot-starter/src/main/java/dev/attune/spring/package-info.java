/**
 * The Spring Boot starter.
 *
 * <p>One jar, compiled with Spring Boot 3.5, serves 2.7 to 4, so that users need not choose. Spring Boot 4 moved health indicators and
 * the bootstrap context to new packages. The starter therefore picks one of two indicators at run time, keeps its connection in a
 * property source, and closes it itself after a failed start, a bootstrap phase and a refresh.
 */
@NullMarked
package dev.attune.spring;

import org.jspecify.annotations.NullMarked;
