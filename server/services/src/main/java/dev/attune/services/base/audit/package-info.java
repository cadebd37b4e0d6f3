/**
 * The audit log. Each change writes an audit record, which is added to a hash chain afterwards. This package also lists
 * and verifies the records.
 */
@NullMarked
package dev.attune.services.base.audit;

import org.jspecify.annotations.NullMarked;
