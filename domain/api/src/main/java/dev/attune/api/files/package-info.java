/** Files, their releases and their canary (gray) rules. */
@NullMarked
package dev.attune.api.files;

import org.jspecify.annotations.NullMarked;
