package dev.attune.spring.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.spring.autoconfigure.AttuneJmsSignalsAutoConfiguration;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.springframework.core.io.support.PropertiesLoaderUtils;

final class AutoConfigureMetadataTest {
    @Test
    void springBoot_learnsOfAMissingLibraryWithoutReadingItsAutoConfiguration() throws IOException {
        assertThat(PropertiesLoaderUtils.loadAllProperties("META-INF/spring-autoconfigure-metadata.properties")
                        .getProperty(AttuneJmsSignalsAutoConfiguration.class.getName() + ".ConditionalOnClass"))
                .contains("jakarta.jms.Message");
    }
}
