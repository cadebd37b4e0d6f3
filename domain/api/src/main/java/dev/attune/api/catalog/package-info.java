/** Environments and applications as objects of their own. */
@NullMarked
package dev.attune.api.catalog;

import org.jspecify.annotations.NullMarked;
