package dev.attune.api.signals;

/** Reports a deployment of the application's code. */
public record DeploymentRequest(String version) {}
