/** Feature flags: the registration of the OpenFeature provider, and the work that evaluations belong to. */
@NullMarked
package dev.attune.spring.flags;

import org.jspecify.annotations.NullMarked;
