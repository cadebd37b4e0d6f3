/** The list of problems. */
@NullMarked
package dev.attune.api.health;

import org.jspecify.annotations.NullMarked;
