/** Cluster operations: members, addresses, leadership and backups. */
@NullMarked
package dev.attune.services.base.cluster;

import org.jspecify.annotations.NullMarked;
