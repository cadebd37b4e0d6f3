/**
 * Compares the files of a source, such as a folder, with an environment, and releases the differences.
 */
@NullMarked
package dev.attune.cli.apply;

import org.jspecify.annotations.NullMarked;
