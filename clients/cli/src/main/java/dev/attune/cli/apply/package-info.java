/**
 * Compares the files of a source, such as a folder, with an environment, and releases the differences. The commands
 * {@code apply}, {@code import-env}, {@code follow} and {@code mirror} share this code.
 */
@NullMarked
package dev.attune.cli.apply;

import org.jspecify.annotations.NullMarked;
