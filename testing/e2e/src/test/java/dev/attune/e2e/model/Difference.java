package dev.attune.e2e.model;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A difference between the product and the model.
 *
 * @param steps the steps that ran; the last one showed the difference
 */
record Difference(List<Step> steps, String description) {
    @Override
    public String toString() {
        return steps.stream().map(Step::toString).collect(Collectors.joining("; ")) + "\n    " + description;
    }
}
