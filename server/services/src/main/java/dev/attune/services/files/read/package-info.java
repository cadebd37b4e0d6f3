/** The service and the routes that read files: contents, listings, history and diffs. */
@NullMarked
package dev.attune.services.files.read;

import org.jspecify.annotations.NullMarked;
