/** Raw keys and leases. Keys and values are text if they are UTF-8, and otherwise in a field whose name ends in {@code Base64}. */
@NullMarked
package dev.attune.api.kv;

import org.jspecify.annotations.NullMarked;
