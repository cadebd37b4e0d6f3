/**
 * The one-time migration of data that an earlier release stored.
 *
 * <p>Releases up to 4c0f4bf16 had compatibility levels: an upgraded cluster kept its old behavior until somebody raised its level.
 * Today every cluster behaves as level 6 did. Data of a lower level can have another meaning under those rules, so each {@link
 * dev.attune.services.node.upgrade.MigrationStep} converts one kind of it, through the log. The migration must change no value of a running
 * application, widen no grant, lose no stopped edit, and let no policy begin to act.
 */
@NullMarked
package dev.attune.services.node.upgrade;

import org.jspecify.annotations.NullMarked;
