/** Tuning and guarded rollouts on a real Spring Boot service with HikariCP and PostgreSQL: the guide and the benchmark. */
@NullMarked
package dev.attune.e2e.shop;

import org.jspecify.annotations.NullMarked;
