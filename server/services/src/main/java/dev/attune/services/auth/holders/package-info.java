/** Finds the tokens, users, groups and trust rules that hold a grant or a name, for renames and warnings. */
@NullMarked
package dev.attune.services.auth.holders;

import org.jspecify.annotations.NullMarked;
