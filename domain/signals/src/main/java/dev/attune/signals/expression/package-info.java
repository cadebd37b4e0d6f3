/** Expressions over metrics. They are validated when a policy is saved, and have no side effects. */
@NullMarked
package dev.attune.signals.expression;

import org.jspecify.annotations.NullMarked;
