package dev.attune.spring.adapter.routing;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The names that a library of connection pools uses. Its classes may be absent, so pools are called by reflection. */
enum PoolLibrary {
    HIKARI(
            "com.zaxxer.hikari.HikariDataSource",
            "hikari",
            "getJdbcUrl",
            "getDataSourceProperties",
            new Size("MinimumIdle", List.of("minimum-idle", "min-idle"), Integer.MAX_VALUE),
            new Size("MaximumPoolSize", List.of("maximum-pool-size", "max-pool-size"), 10)),
    DRUID(
            "com.alibaba.druid.pool.DruidDataSource",
            "druid",
            "getUrl",
            "getConnectProperties",
            new Size("MinIdle", List.of("min-idle"), 0),
            new Size("MaxActive", List.of("max-active"), 8));

    /**
     * One limit of a pool.
     *
     * @param accessor the name of its getter and setter, without the verb
     * @param names the last parts of its keys. The second one is an alias in dynamic-datasource
     */
    record Size(String accessor, List<String> names, int defaultValue) {}

    private final String className;
    final String section;
    final String urlGetter;
    final String propertiesGetter;

    // The lists of names are immutable.
    @SuppressWarnings("ImmutableEnumChecker")
    final Size lower;

    @SuppressWarnings("ImmutableEnumChecker")
    final Size upper;

    PoolLibrary(String className, String section, String urlGetter, String propertiesGetter, Size lower, Size upper) {
        this.className = className;
        this.section = section;
        this.urlGetter = urlGetter;
        this.propertiesGetter = propertiesGetter;
        this.lower = lower;
        this.upper = upper;
    }

    static Optional<PoolLibrary> find(Object pool) {
        return Arrays.stream(values()).filter(each -> isA(pool, each.className)).findFirst();
    }

    /** Returns whether an object has a class or superclass of this name. */
    static boolean isA(Object object, String className) {
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass())
            if (type.getName().equals(className)) return true;
        return false;
    }
}
