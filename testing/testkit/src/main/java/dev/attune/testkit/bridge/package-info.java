/** Not public API: the only classes of the testkit that may use the server and its libraries. */
@NullMarked
package dev.attune.testkit.bridge;

import org.jspecify.annotations.NullMarked;
