/** The timelines of an application and of a key, which present the events that the history has read. */
@NullMarked
package dev.attune.workflows.timeline;

import org.jspecify.annotations.NullMarked;
