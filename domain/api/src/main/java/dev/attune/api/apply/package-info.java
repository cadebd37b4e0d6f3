/** The bodies of the routes behind {@code attune apply}. A {@code path} is {@code application/cluster/file}. */
@NullMarked
package dev.attune.api.apply;

import org.jspecify.annotations.NullMarked;
