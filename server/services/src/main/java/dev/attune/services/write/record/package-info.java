/** Step 6 of a write: its transaction with the record that the history and the undo read, and the result that its writer gets. */
@NullMarked
package dev.attune.services.write.record;

import org.jspecify.annotations.NullMarked;
