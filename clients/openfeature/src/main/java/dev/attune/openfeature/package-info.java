/** The OpenFeature provider. Start with {@link dev.attune.openfeature.AttuneProvider}. */
@NullMarked
package dev.attune.openfeature;

import org.jspecify.annotations.NullMarked;
