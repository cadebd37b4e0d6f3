/** The environments and applications that exist, and the refusal of names that refer to none. */
@NullMarked
package dev.attune.services.files.catalog;

import org.jspecify.annotations.NullMarked;
