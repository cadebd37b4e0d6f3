package dev.attune.bench.tuning;

import dev.attune.harness.process.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A role and a schema in PostgreSQL that behave like a database that saturates. A query sleeps instead of computing. Beyond the
 * capacity, its time grows faster than the number of concurrent queries, so the throughput falls.
 */
record ShopDatabase(PostgresServer server, String role) {
    static final int CONNECTIONS_MAX = 64;

    /** Takes the duration without contention in seconds, and the capacity in concurrent queries. */
    static final String QUERY = "select place_order(?, ?)";

    private static final String SCHEMA = """
            create role %1$s login password '%2$s' connection limit %3$s;
            create schema authorization %1$s;
            set role %1$s;
            create table orders (id int);
            create unlogged sequence started;
            create unlogged sequence finished;
            create function place_order(seconds float8, capacity float8) returns void language plpgsql as $$
            declare
              running float8;
            begin
              perform from orders;
              running := nextval('started') - coalesce(pg_sequence_last_value('finished'), 0);
              perform pg_sleep(seconds * power(greatest(1, running / capacity), 1.5));
              running := nextval('finished');
            end $$;
            """;

    static ShopDatabase create(PostgresServer server, String role) throws SQLException {
        server.query(SCHEMA.formatted(role, PostgresServer.PASSWORD, CONNECTIONS_MAX));
        return new ShopDatabase(server, role);
    }

    /** Locks the table until the returned connection is closed. */
    Connection lockTable() throws SQLException {
        Connection connection = DriverManager.getConnection(server.url(), "admin", PostgresServer.PASSWORD);
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("lock table " + role + ".orders");
        }
        return connection;
    }

    /** Returns whether another client gets a connection. */
    boolean acceptsConnection() {
        try {
            DriverManager.getConnection(server.url(), role, PostgresServer.PASSWORD)
                    .close();
            return true;
        } catch (SQLException refused) {
            return false;
        }
    }
}
