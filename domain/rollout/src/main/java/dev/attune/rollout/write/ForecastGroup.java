package dev.attune.rollout.write;

import dev.attune.model.config.ChangeForecast;

/** The instances of one application on one node that made the same forecast. It travels between versions, so its fields must stay compatible. */
public record ForecastGroup(String application, ChangeForecast forecast, int instances) {}
