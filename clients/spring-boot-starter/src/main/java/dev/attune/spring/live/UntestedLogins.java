package dev.attune.spring.live;

import dev.attune.spring.live.ReleaseAttempt.Finding;
import dev.attune.spring.source.KeyReadLog.KeyReader;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Recognizes the URL, user and password of a connection pool that has no adapter. */
final class UntestedLogins {
    private static final String NOTE = "the login was not tested";
    private static final Set<String> NAMES = Set.of("url", "jdbcurl", "user", "username", "password");

    private final ConfigurableListableBeanFactory factory;

    UntestedLogins(ConfigurableListableBeanFactory factory) {
        this.factory = factory;
    }

    /** Adds a note to the finding of a key, if one of the names that it affects is part of such a login. */
    Finding addNote(Finding finding, ReleaseAttempt attempt, Set<ConfigurationPropertyName> names) {
        return names.stream().anyMatch(name -> isUntested(attempt, name)) ? finding.withNote(NOTE) : finding;
    }

    private boolean isUntested(ReleaseAttempt attempt, ConfigurationPropertyName name) {
        return NAMES.contains(name.getLastElement(ConfigurationPropertyName.Form.UNIFORM))
                && attempt.adapterFinding(name) == null
                && Stream.concat(
                                attempt.findings(name).stream().map(Finding::bean),
                                attempt.readers(name).stream().map(KeyReader::bean))
                        .anyMatch(this::holdsLogin);
    }

    private boolean holdsLogin(String bean) {
        Class<?> type = factory.containsBeanDefinition(bean) ? factory.getType(bean, false) : null;
        // The package of DataSourceProperties differs between Spring Boot 3 and 4.
        return type != null
                && (DataSource.class.isAssignableFrom(type)
                        || type.getSimpleName().equals("DataSourceProperties"));
    }
}
