/** The service and routes for operations on many files: search, export, import checks and pruning. */
@NullMarked
package dev.attune.workflows.bulk;

import org.jspecify.annotations.NullMarked;
