/**
 * Step 3 of a write: what a plan changes for the applications that load its files, which approvals that takes, and which overlays and canary
 * rules it misses. Start with {@link dev.attune.services.write.effect.ReaderEffect}.
 */
@NullMarked
package dev.attune.services.write.effect;

import org.jspecify.annotations.NullMarked;
