/** The stored results and findings of the bake time. The leader writes them, and every node shows them. */
@NullMarked
package dev.attune.services.instances.bake;

import org.jspecify.annotations.NullMarked;
