/** The body of error responses. */
@NullMarked
package dev.attune.api.problem;

import org.jspecify.annotations.NullMarked;
