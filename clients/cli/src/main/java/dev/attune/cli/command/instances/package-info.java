/** Commands that list instances, or that read the configuration from an instance's point of view. */
@NullMarked
package dev.attune.cli.command.instances;

import org.jspecify.annotations.NullMarked;
