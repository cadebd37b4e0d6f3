/** Search, import and export. */
@NullMarked
package dev.attune.api.transfer;

import org.jspecify.annotations.NullMarked;
