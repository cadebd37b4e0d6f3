/** The one list of the rules that name something, for users, renames, deletions and the list of problems. */
@NullMarked
package dev.attune.workflows.rules;

import org.jspecify.annotations.NullMarked;
