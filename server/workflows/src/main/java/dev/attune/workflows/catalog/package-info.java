/** Creates, describes and deletes environments and applications. */
@NullMarked
package dev.attune.workflows.catalog;

import org.jspecify.annotations.NullMarked;
