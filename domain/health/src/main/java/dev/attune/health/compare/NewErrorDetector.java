package dev.attune.health.compare;

import dev.attune.health.work.Symptom;
import java.util.Optional;

/** Finds an error template of the last hour that keeps appearing. Its id takes the place of the operation. */
record NewErrorDetector() implements Detector {
    @Override
    public Symptom symptom() {
        return Symptom.NEW_ERROR;
    }

    @Override
    public boolean applies(Figures all, String operation) {
        return all.reference.longHistory();
    }

    @Override
    public double countWork(Figures figures, String operation) {
        return figures.listSteps().stream()
                .mapToInt(each -> each.newErrors().getOrDefault(operation, 0))
                .sum();
    }

    @Override
    public boolean shows(Figures part, String operation) {
        return countWork(part, operation) > 0;
    }

    @Override
    public boolean isPlain(Figures step, String operation) {
        return shows(step, operation);
    }

    @Override
    public Optional<Measure> measure(Figures window, String operation) {
        double lines = countWork(window, operation);
        return Measure.of(window.toHarm(Symptom.NEW_ERROR, operation, 0, lines, lines), 0);
    }
}
