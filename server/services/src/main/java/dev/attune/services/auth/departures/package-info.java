/** Ends what acts on the authority of a removed person: the tokens that they created, and the releases that they requested. */
@NullMarked
package dev.attune.services.auth.departures;

import org.jspecify.annotations.NullMarked;
