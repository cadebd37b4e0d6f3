/** Matches rules, such as schemas, policies and pins, with what they name. A rule may precede its target, so a gap is only a warning. */
@NullMarked
package dev.attune.services.files.rules;

import org.jspecify.annotations.NullMarked;
