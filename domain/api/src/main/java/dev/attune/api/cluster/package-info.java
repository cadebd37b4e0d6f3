/** The server cluster and its members. */
@NullMarked
package dev.attune.api.cluster;

import org.jspecify.annotations.NullMarked;
