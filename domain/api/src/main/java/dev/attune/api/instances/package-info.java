/** Connected instances and the effect of releases on them. */
@NullMarked
package dev.attune.api.instances;

import org.jspecify.annotations.NullMarked;
