package dev.attune.services.delivery.rollouts;

import dev.attune.api.rollouts.WriteCourse;
import dev.attune.config.audit.WriteResult;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.outcomes.WriteCourses;
import dev.attune.services.files.outcomes.WriteResults;

/**
 * The write that a rollout delivers.
 *
 * @param number 0 if the rollout was deleted meanwhile
 */
public record DeliveredWrite(long number, WriteCourse course) {
    static DeliveredWrite read(StoreView view, RolloutRecord rollout) {
        long number = WriteResults.findWrite(view, rollout.environment(), rollout.number());
        WriteResult result = WriteResults.complete(view, number, rollout, WriteResults.NO_REPORTS);
        return new DeliveredWrite(number, WriteCourses.toResponse(rollout.environment(), number, result));
    }
}
