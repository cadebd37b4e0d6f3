/** The timeline of all changes to an application's files. */
@NullMarked
package dev.attune.workflows.timeline;

import org.jspecify.annotations.NullMarked;
