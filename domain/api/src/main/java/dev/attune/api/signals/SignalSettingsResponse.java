package dev.attune.api.signals;

import java.util.List;
import java.util.Map;

/** The metric settings of an application. They are stored in this form. */
public record SignalSettingsResponse(List<String> keep, Map<String, String> targets, String label) {}
