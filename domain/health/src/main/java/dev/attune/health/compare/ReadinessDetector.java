package dev.attune.health.compare;

import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import java.util.Optional;

/** Finds that a larger share of the instances is not ready than just before the write. */
record ReadinessDetector(double rise) implements Detector {
    @Override
    public Symptom symptom() {
        return Symptom.UNREADY;
    }

    @Override
    public boolean applies(Figures all, String operation) {
        boolean wasReady = measureEarlier(all) == 0 && all.reference.knowsLatest();
        return (wasReady || !all.thresholds.isSure())
                && !all.select(all.reference.stepsPerReport() + 1, 0)
                        .sum()
                        .listUnready()
                        .isEmpty();
    }

    private static double measureEarlier(Figures figures) {
        Period latest = figures.reference.latest();
        return latest.listUnready().isEmpty() ? 0 : latest.measureUnready();
    }

    @Override
    public double countWork(Figures figures, String operation) {
        return figures.sum().countWithReadiness();
    }

    @Override
    public boolean shows(Figures part, String operation) {
        return part.sum().measureUnready() >= measureEarlier(part) + rise;
    }

    @Override
    public boolean isPlain(Figures step, String operation) {
        return shows(step, operation);
    }

    @Override
    public Optional<Measure> measure(Figures window, String operation) {
        Period last = window.select(
                        Math.max(
                                window.reference.stepsPerReport(),
                                window.listSteps().size() / 3),
                        0)
                .sum();
        int all = last.countWithReadiness();
        return Measure.of(
                window.toHarm(
                        Symptom.UNREADY, operation, all, last.listUnready().size(), all),
                0);
    }
}
