/**
 * Subscriptions of instances to the files of their application.
 *
 * <p>A node watches each application's keys once and resolves the overlays for each instance. The node first sends the
 * complete configuration, and afterwards only changes. For each file, an update contains the merged keys and the
 * unresolved content of the file and its imports. For event streams and HTTP participants, the node resolves {@code ${…}} placeholders.
 */
@NullMarked
package dev.attune.services.instances.subscribe;

import org.jspecify.annotations.NullMarked;
