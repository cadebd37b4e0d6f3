package dev.attune.spring.adapter.routing;

import dev.attune.spring.adapter.support.LibraryCalls;
import dev.attune.spring.source.PropertyDiff;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.context.ConfigurableApplicationContext;

/** Finds the pools inside routing data sources, and their keys. A pool that is a bean is left to its own adapter. Use it once. */
final class RoutedPoolFinder {
    private static final String SPRING = "org.springframework.jdbc.datasource.";
    private static final String DYNAMIC = "com.baomidou.dynamic.datasource.";
    private static final ConfigurationPropertyName DYNAMIC_PREFIX = PropertyDiff.nameOf("spring.datasource.dynamic");
    private static final Set<String> URL_NAMES = Set.of("url", "jdbcurl");

    private final ConfigurableApplicationContext context;
    private final Binder binder;
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<RoutedPool> found = new ArrayList<>();

    RoutedPoolFinder(ConfigurableApplicationContext context) {
        this.context = context;
        this.binder = Binder.get(context.getEnvironment());
    }

    List<RoutedPool> findAll() {
        ConfigurableListableBeanFactory factory = context.getBeanFactory();
        List<Object> beans = new ArrayList<>();
        for (String name : factory.getBeanNamesForType(DataSource.class, false, false)) {
            Object bean = factory.getSingleton(name);
            if (bean != null) beans.add(Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean));
        }
        seen.addAll(beans);
        beans.forEach(bean -> visitTargets(bean, "", false));
        return List.copyOf(found);
    }

    /** @param route the name by which a routing data source selects this one; empty outside one */
    private void visitTargets(Object source, String route, boolean dynamic) {
        if (PoolLibrary.isA(source, SPRING + "lookup.AbstractRoutingDataSource")) {
            ((Map<?, ?>) LibraryCalls.get(source, "getResolvedDataSources"))
                    .forEach((name, target) -> visit(target, name.toString(), false));
            visit(LibraryCalls.call(source, "getResolvedDefaultDataSource"), "default", false);
        } else if (PoolLibrary.isA(source, DYNAMIC + "DynamicRoutingDataSource")) {
            ((Map<?, ?>) Objects.requireNonNull(LibraryCalls.readField(source, "dataSourceMap")))
                    .forEach((name, target) -> visit(target, name.toString(), true));
        } else if (PoolLibrary.isA(source, DYNAMIC + "ds.ItemDataSource")) {
            visit(LibraryCalls.call(source, "getRealDataSource"), route, dynamic);
        } else if (PoolLibrary.isA(source, SPRING + "DelegatingDataSource")) {
            visit(LibraryCalls.call(source, "getTargetDataSource"), route, dynamic);
        }
    }

    private void visit(@Nullable Object source, String route, boolean dynamic) {
        if (source == null || !seen.add(source)) return;
        visitTargets(source, route, dynamic);
        if (route.isEmpty()) return;
        PoolLibrary.find(source)
                .flatMap(
                        library -> dynamic ? describeDynamic(source, library, route) : describe(source, library, route))
                .ifPresent(found::add);
    }

    /** A pool that the application has added in code has no keys. */
    private Optional<RoutedPool> describeDynamic(Object pool, PoolLibrary library, String route) {
        ConfigurationPropertyName prefix = PropertyDiff.nameOf(DYNAMIC_PREFIX + ".datasource." + route);
        if (bind(prefix.append("url")).isEmpty()) return Optional.empty();
        List<ConfigurationPropertyName> sections =
                List.of(prefix.append(library.section), DYNAMIC_PREFIX.append(library.section));
        return Optional.of(new RoutedPool(
                pool,
                library,
                listKeys(sections, library.lower),
                listKeys(sections, library.upper),
                RoutedLogin.find(pool, library, prefix.append("url"), binder)));
    }

    /** The application's own code creates the pool, so a key counts only if the pool has its value. */
    private Optional<RoutedPool> describe(Object pool, PoolLibrary library, String route) {
        List<ConfigurationPropertyName> urls = listKeysOfUrl(LibraryCalls.call(pool, library.urlGetter));
        ConfigurationPropertyName name = PropertyDiff.nameOf(route);
        if (urls.size() > 1)
            urls.removeIf(key -> key.getNumberOfElements() < 2
                    || !key.getParent().subName(key.getNumberOfElements() - 2).equals(name));
        if (urls.size() != 1) return Optional.empty();
        ConfigurationPropertyName prefix = urls.get(0).getParent();
        List<ConfigurationPropertyName> sections = List.of(prefix, prefix.append(library.section));
        return Optional.of(new RoutedPool(
                pool,
                library,
                listKeysInUse(pool, sections, library.lower),
                listKeysInUse(pool, sections, library.upper),
                RoutedLogin.find(pool, library, urls.get(0), binder)));
    }

    private List<ConfigurationPropertyName> listKeysOfUrl(@Nullable Object url) {
        List<ConfigurationPropertyName> keys = new ArrayList<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(context.getEnvironment()))
            if (source instanceof IterableConfigurationPropertySource names)
                for (ConfigurationPropertyName key : names)
                    if (URL_NAMES.contains(key.getLastElement(ConfigurationPropertyName.Form.UNIFORM))
                            && !keys.contains(key)
                            && bind(key).filter(value -> value.equals(url)).isPresent()) keys.add(key);
        return keys;
    }

    private List<ConfigurationPropertyName> listKeysInUse(
            Object pool, List<ConfigurationPropertyName> sections, PoolLibrary.Size size) {
        Optional<String> current =
                Optional.of(LibraryCalls.get(pool, "get" + size.accessor()).toString());
        return listKeys(sections, size).stream()
                .filter(key -> bind(key).equals(current))
                .limit(1)
                .toList();
    }

    private static List<ConfigurationPropertyName> listKeys(
            List<ConfigurationPropertyName> sections, PoolLibrary.Size size) {
        return sections.stream()
                .flatMap(section -> size.names().stream().map(section::append))
                .toList();
    }

    private Optional<String> bind(ConfigurationPropertyName key) {
        return RoutedLogin.bindText(binder, key);
    }
}
