/**
 * The stored files, and everything that reads or validates them: the catalog, secrets, imports, schemas and policies. Code belongs
 * here if it needs no connected instance and releases no content. Writes are in {@link dev.attune.services.write}.
 *
 * <p>The store has one key for each release of a file. A further key, the pointer, names the current release. It also holds the canary rules,
 * which are evaluated when a node computes an update for an instance. {@link dev.attune.services.files.FileSnapshot} reads them.
 *
 * <p>May use {@code base}.
 */
@NullMarked
package dev.attune.services.files;

import org.jspecify.annotations.NullMarked;
