/** The settings of files and environments. */
@NullMarked
package dev.attune.api.settings;

import org.jspecify.annotations.NullMarked;
