/** Creates, describes and deletes environments and applications. */
@NullMarked
package dev.attune.centre.catalog;

import org.jspecify.annotations.NullMarked;
