/** Tokens, groups, logins and browser sessions. */
@NullMarked
package dev.attune.api.access;

import org.jspecify.annotations.NullMarked;
