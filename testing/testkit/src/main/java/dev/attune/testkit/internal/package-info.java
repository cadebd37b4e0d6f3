/** Not public API: the types that the testkit shares with the class loader of its server. */
@NullMarked
package dev.attune.testkit.internal;

import org.jspecify.annotations.NullMarked;
