/** Shell completion. */
@NullMarked
package dev.attune.cli.command.completion;

import org.jspecify.annotations.NullMarked;
