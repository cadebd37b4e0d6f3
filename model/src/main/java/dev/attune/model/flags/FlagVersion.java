package dev.attune.model.flags;

/**
 * One definition of a flag, as an instance has it. Users are compared only within a definition, because their shares are then the same at all times.
 *
 * @param overlay the overlay of the file that defines it
 * @param release the release of that file
 * @param digest a hash of the flag's definition. It is the same on all instances, and stays when other flags change
 */
public record FlagVersion(String flag, FlagOrigin origin, String overlay, long release, int digest) {}
