/** The service for raw keys and leases, shared by all protocols. */
@NullMarked
package dev.attune.services.base.keys;

import org.jspecify.annotations.NullMarked;
