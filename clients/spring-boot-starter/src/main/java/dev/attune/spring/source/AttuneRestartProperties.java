package dev.attune.spring.source;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for restarts by rollouts. Read once, together with {@link AttuneProperties}.
 *
 * @param enabled Whether rollouts may stop this process. Enable it only if a supervisor, such as Kubernetes or systemd, starts the
 *     process again.
 * @param drain Time between refusing traffic and shutting down, in which load balancers notice the failing readiness probe.
 *     With a Spring Cloud service registry the default is 40 seconds, or 95 with Eureka.
 * @param minUptime How long the application must stay up after it is ready until its restart counts as successful.
 */
@ConfigurationProperties("attune.restart")
public record AttuneRestartProperties(
        @DefaultValue("false") boolean enabled,
        @DefaultValue("10s") Duration drain,
        @DefaultValue("10s") Duration minUptime) {}
