/** Compares the keys of two files, and copies selected keys from one to the other. */
@NullMarked
package dev.attune.config.promotion;

import org.jspecify.annotations.NullMarked;
