package dev.attune.api.signals;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The deployments that the leader knows. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DeploymentList(
        List<Entry> deployments, @Nullable String since) {
    /** A deployment. */
    public record Entry(String time, String text) {}
}
