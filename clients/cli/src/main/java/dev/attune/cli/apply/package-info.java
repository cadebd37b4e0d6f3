/** Plans and applies the files of a source. The commands {@code apply}, {@code import-env}, {@code follow} and {@code mirror} share it. */
@NullMarked
package dev.attune.cli.apply;

import org.jspecify.annotations.NullMarked;
