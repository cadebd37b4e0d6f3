/** The parsed releases that the subscribers of a node share, and their memory budget. */
@NullMarked
package dev.attune.services.instances.subscribe.cache;

import org.jspecify.annotations.NullMarked;
