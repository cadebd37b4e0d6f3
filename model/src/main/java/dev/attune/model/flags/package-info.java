/**
 * The evaluator of feature flags, which nodes and the OpenFeature provider share, starts at {@link dev.attune.model.flags.CompiledFlags}.
 * The rest is what applications report about feature flags: which ones they evaluate, and how the users of each variant fare. The SDK's
 * {@code dev.attune.client.signal.FlagCounter} does the counting. Internal: public only for Attune's own modules.
 */
@NullMarked
package dev.attune.model.flags;

import org.jspecify.annotations.NullMarked;
