package dev.attune.health.compare;

import dev.attune.health.work.Period;
import dev.attune.health.work.WorkKind;
import java.util.Collection;
import java.util.List;

/**
 * The work that a {@link Comparison} judges.
 *
 * @param instances those that did it; empty for the whole application
 * @param steps oldest first
 * @param others the same steps of the instances without the change; empty to compare with the past alone
 * @param weight the usual load of an observed instance, relative to one of the others
 * @param hasOwnPast whether only the part of the reference counts that these instances had
 */
public record Observed(
        Collection<String> instances, List<Period> steps, List<Period> others, double weight, boolean hasOwnPast) {
    /** Returns the work of a whole application, for a comparison with its past. */
    public static Observed of(List<Period> steps) {
        return new Observed(List.of(), steps, List.of(), 1, false);
    }

    /** Returns the part that some instances have in the steps of an application, for a comparison with their past. It has no operations. */
    public static Observed on(Collection<String> instances, List<Period> steps) {
        return new Observed(
                instances, steps.stream().map(each -> each.limitTo(instances)).toList(), List.of(), 1, true);
    }

    /** Returns the work of some instances, for a comparison with others. What the reference shows too is no harm. */
    public static Observed beside(Collection<String> instances, List<Period> steps, List<Period> others) {
        return new Observed(instances, steps, others, 1, false);
    }

    public Observed withWeight(double other) {
        return new Observed(instances, steps, others, other, hasOwnPast);
    }

    /** Returns its last steps. */
    public Observed takeNewest(int count) {
        return new Observed(
                instances, Period.takeNewest(steps, count), Period.takeNewest(others, count), weight, hasOwnPast);
    }

    Observed select(WorkKind kind) {
        return new Observed(instances, Period.select(steps, kind), Period.select(others, kind), weight, hasOwnPast);
    }
}
