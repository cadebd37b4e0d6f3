/** Tests of the JSON Lines format of histories. */
@NullMarked
package dev.attune.e2e.history;

import org.jspecify.annotations.NullMarked;
