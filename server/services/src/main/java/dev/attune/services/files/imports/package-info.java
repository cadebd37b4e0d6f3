/** How the files of an environment depend on each other through imports and references. */
@NullMarked
package dev.attune.services.files.imports;

import org.jspecify.annotations.NullMarked;
