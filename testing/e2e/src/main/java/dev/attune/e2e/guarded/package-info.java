/** Runs guarded rollouts on real instances of the sample service, under HTTP load. */
@NullMarked
package dev.attune.e2e.guarded;

import org.jspecify.annotations.NullMarked;
