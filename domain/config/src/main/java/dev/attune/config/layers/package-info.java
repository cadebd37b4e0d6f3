/**
 * Combines two contents of a file, of which one owns a set of keys. This gives the version of a canary rule or a rollout, the undo of a
 * write, the position of a promoted key, and a change request whose file has moved on. Pure.
 */
@NullMarked
package dev.attune.config.layers;

import org.jspecify.annotations.NullMarked;
