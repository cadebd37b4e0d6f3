/**
 * Compares environments and copies changes from one to the other. A promotion is a change request, so the target's
 * approvals and freeze windows apply.
 */
@NullMarked
package dev.attune.workflows.promotion;

import org.jspecify.annotations.NullMarked;
