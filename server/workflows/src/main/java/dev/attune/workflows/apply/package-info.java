/** Makes an environment match a source, such as a folder, a git branch or another config server. */
@NullMarked
package dev.attune.workflows.apply;

import org.jspecify.annotations.NullMarked;
