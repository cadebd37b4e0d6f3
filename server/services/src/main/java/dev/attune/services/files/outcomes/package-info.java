/** The outcome of each release, and the index of the rollouts that delivered them. */
@NullMarked
package dev.attune.services.files.outcomes;

import org.jspecify.annotations.NullMarked;
