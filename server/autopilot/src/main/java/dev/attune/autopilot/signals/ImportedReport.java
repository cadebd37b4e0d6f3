package dev.attune.autopilot.signals;

import dev.attune.model.signal.Measurement;
import java.util.List;

/**
 * One scrape of a connected instance, read from a monitoring system.
 *
 * @param isFirst whether earlier series under this id are those of another process
 */
public record ImportedReport(String instance, long atMillis, boolean isFirst, List<Measurement> measurements) {}
