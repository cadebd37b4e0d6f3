/** Change requests: their service, their routes and scheduled releases. */
@NullMarked
package dev.attune.services.delivery.changes;

import org.jspecify.annotations.NullMarked;
