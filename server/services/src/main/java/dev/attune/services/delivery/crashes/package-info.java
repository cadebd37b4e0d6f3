/** Notices when most instances of an application die soon after a release. It only reports that. The bake time may undo the write. */
@NullMarked
package dev.attune.services.delivery.crashes;

import org.jspecify.annotations.NullMarked;
