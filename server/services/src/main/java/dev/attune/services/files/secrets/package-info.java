/** Secret values: encrypted at rest, decrypted for callers with permission, and masked for all others. */
@NullMarked
package dev.attune.services.files.secrets;

import org.jspecify.annotations.NullMarked;
