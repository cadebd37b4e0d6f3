package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The JSON form of {@code google.rpc.Status}, in which the routes below {@code /v1/} report failures. */
public record OtlpFailure(
        @JsonPropertyDescription("The gRPC status code.") int code, String message) {}
