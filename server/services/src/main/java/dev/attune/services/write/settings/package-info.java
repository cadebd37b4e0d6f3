/** The settings of files and environments. A change of them obeys approvals and freezes, as a write does. */
@NullMarked
package dev.attune.services.write.settings;

import org.jspecify.annotations.NullMarked;
