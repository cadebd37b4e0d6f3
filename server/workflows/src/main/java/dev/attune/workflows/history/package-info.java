/** The history of an environment: its writes, read from their records in the audit log. */
@NullMarked
package dev.attune.workflows.history;

import org.jspecify.annotations.NullMarked;
