package dev.attune.api.instances;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A node that did not respond. The status of its instances is unknown. */
public record UnreachableNode(
        String node,

        @JsonPropertyDescription(
                "The number of instances of the application or environment that the node reported last.")
        int instances) {}
