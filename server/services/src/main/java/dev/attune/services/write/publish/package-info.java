/** The services and routes that write or check one file or canary rule for a caller. */
@NullMarked
package dev.attune.services.write.publish;

import org.jspecify.annotations.NullMarked;
