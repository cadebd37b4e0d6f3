/** The list of problems. Its checks of members and tokens are here, because the CLI runs them itself for nodes of earlier versions. */
@NullMarked
package dev.attune.api.health;

import org.jspecify.annotations.NullMarked;
