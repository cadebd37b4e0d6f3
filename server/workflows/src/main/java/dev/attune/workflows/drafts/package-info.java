/** Reads and edits the keys of unreleased contents, so that clients need no parser. Nothing is stored. */
@NullMarked
package dev.attune.workflows.drafts;

import org.jspecify.annotations.NullMarked;
