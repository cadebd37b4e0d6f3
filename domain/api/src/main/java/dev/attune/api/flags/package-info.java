/** The preview and the usage of feature flags. */
@NullMarked
package dev.attune.api.flags;

import org.jspecify.annotations.NullMarked;
