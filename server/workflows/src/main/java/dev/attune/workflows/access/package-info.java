/** The access review: who can read or change a file, and why. */
@NullMarked
package dev.attune.workflows.access;

import org.jspecify.annotations.NullMarked;
