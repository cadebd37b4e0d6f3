/** Step 1 of a write: what its writer asks for. A {@link dev.attune.services.write.edits.Batch} has the edits that take effect together. */
@NullMarked
package dev.attune.services.write.edits;

import org.jspecify.annotations.NullMarked;
