package dev.attune.api.instances;

import java.util.List;

/** The instances that a change of a file would reach. */
public record ImpactResponse(List<InstanceInfo> instances, int count) {}
