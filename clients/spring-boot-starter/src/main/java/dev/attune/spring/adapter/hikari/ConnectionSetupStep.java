package dev.attune.spring.adapter.hikari;

import dev.attune.spring.adapter.support.DatabaseCheck;
import dev.attune.spring.live.ReleaseAttempt;
import dev.attune.spring.live.ReleaseStep;
import dev.attune.spring.source.PropertyDiff;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Rejects a schema or a statement on which a pool would fail to set up its connections at the next start. The database only parses the
 * statements, because executing them could modify data. Internal to the starter.
 */
public final class ConnectionSetupStep implements ReleaseStep {
    // The SQL states of a syntax error in H2 and in PostgreSQL.
    private static final Set<String> SYNTAX_ERRORS = Set.of("42001", "42601");
    private static final List<String> PROPERTIES = List.of("schema", "connection-init-sql", "connection-test-query");

    private final HikariPoolRegistry registry;

    public ConnectionSetupStep(HikariPoolRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void validate(PropertyDiff diff) {
        for (ManagedPool pool : registry.pools())
            for (String property : PROPERTIES) {
                ConfigurationPropertyName key = ConfigurationPropertyName.of(pool.prefix() + "." + property);
                if (diff.hasChanged(key))
                    check(pool, key, property.equals("schema"), diff.newValues().binder());
            }
    }

    @Override
    public void forecast(ReleaseAttempt attempt) {
        for (ManagedPool pool : registry.pools())
            for (String property : PROPERTIES) {
                ConfigurationPropertyName key = ConfigurationPropertyName.of(pool.prefix() + "." + property);
                if (attempt.diff().hasChanged(key)) attempt.reportUnchecked(key, DatabaseCheck.SKIPPED);
            }
    }

    private static void check(ManagedPool pool, ConfigurationPropertyName key, boolean isSchema, Binder values) {
        String value = values.bind(key, Bindable.of(String.class)).orElseGet(() -> "");
        if (value.isBlank()) return;
        AtomicBoolean connected = new AtomicBoolean();
        try {
            pool.credentials().checkOnSameDatabase(values, connection -> {
                connected.set(true);
                if (isSchema) connection.setSchema(value);
                else parse(connection, value);
            });
        } catch (SQLTimeoutException e) {
            throw new IllegalArgumentException(key + ": " + e.getMessage());
        } catch (SQLException e) {
            // Any other failure says nothing about the value.
            if (connected.get() && (isSchema || SYNTAX_ERRORS.contains(String.valueOf(e.getSQLState()))))
                throw new IllegalArgumentException(key + ": the database refuses this value: "
                        + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    private static void parse(Connection connection, String sql) throws SQLException {
        // A question mark can be an operator, which a prepared statement would take for a parameter.
        if (sql.contains("?")) return;
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            // PostgreSQL's driver sends the statement only when it needs a description.
            statement.getParameterMetaData();
        }
    }

    /** A running pool keeps these settings. */
    @Override
    public void apply(ReleaseAttempt attempt) {}
}
