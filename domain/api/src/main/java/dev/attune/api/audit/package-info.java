/** The audit log. */
@NullMarked
package dev.attune.api.audit;

import org.jspecify.annotations.NullMarked;
