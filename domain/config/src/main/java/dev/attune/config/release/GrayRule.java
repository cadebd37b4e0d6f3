package dev.attune.config.release;

import dev.attune.model.config.Audience;
import dev.attune.model.config.Names;

/**
 * A canary (gray) rule, which serves another release of a file to some instances. The rules of a file are ordered, and
 * the first match wins.
 *
 * @param name unique within the file
 * @param audience the instances that get the release
 * @param release the release number
 * @param salt the hash salt that selects a percentage of instances; it stays the same when the percentage grows
 */
public record GrayRule(String name, Audience audience, long release, String salt) {
    public GrayRule {
        Names.require("rule", name);
        if (release < 1) throw new IllegalArgumentException("release: " + release + " (expected: >= 1)");
    }
}
