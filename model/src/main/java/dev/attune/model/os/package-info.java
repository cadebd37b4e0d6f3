/** The operations that differ between Linux, macOS and Windows. Attune's own modules share them; they are not a supported API. */
@NullMarked
package dev.attune.model.os;

import org.jspecify.annotations.NullMarked;
