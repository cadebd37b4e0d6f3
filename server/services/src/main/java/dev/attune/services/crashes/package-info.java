/** Notices when most instances of an application die soon after a release. It only reports that, and rolls nothing back. */
@NullMarked
package dev.attune.services.crashes;

import org.jspecify.annotations.NullMarked;
