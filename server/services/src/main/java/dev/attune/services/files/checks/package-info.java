/** The validation of a content before it is released. {@link dev.attune.services.files.checks.ContentChecker} runs the checks. */
@NullMarked
package dev.attune.services.files.checks;

import org.jspecify.annotations.NullMarked;
