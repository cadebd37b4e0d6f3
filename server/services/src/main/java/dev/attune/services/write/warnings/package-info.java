/** The checks of a write that only warn. {@link dev.attune.services.write.warnings.WriteChecks} lists them. */
@NullMarked
package dev.attune.services.write.warnings;

import org.jspecify.annotations.NullMarked;
