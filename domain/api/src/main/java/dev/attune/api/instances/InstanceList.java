package dev.attune.api.instances;

import java.util.List;

/** The instances of an application. */
public record InstanceList(List<InstanceStatus> instances) {}
