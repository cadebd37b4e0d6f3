package dev.attune.facades.nacos;

import dev.attune.config.release.ReadingApplication;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.Names;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The service that a Nacos client belongs to. Many services can share a group, and the metrics of one say nothing about another. The name
 * depends only on the client, so that all nodes agree on it.
 *
 * @param name empty if it is unknown. The client then counts as an instance of each group
 */
record ServiceName(String name) {
    private static final Pattern SHARED = Pattern.compile(
            "(?i)application([-.].*)?|app|config|datasource|(.*[-_.])?(commons?|shared?|global|group)([-_.].*)?");
    private static final Pattern SUFFIX = Pattern.compile("(?i)\\.(properties|ya?ml|json|xml|toml|txt)$");

    /** Returns the name that the client reports, or else its own group, or else its own dataIds without their suffixes and profiles. */
    static ServiceName of(NacosCaller client, Collection<ConfigKey> listened) {
        String reported = client.labels().getOrDefault(NacosCaller.APPLICATION_LABEL, "");
        if (!reported.equals("unknown") && isValid(reported)) return new ServiceName(reported);

        // By convention, a group of many services is in upper case.
        List<String> groups = listened.stream()
                .map(ConfigKey::group)
                .filter(each -> !each.equals(each.toUpperCase(Locale.ROOT)) && !isShared(each))
                .distinct()
                .toList();
        String inferred = groups.isEmpty() ? joinOwnNames(listened) : groups.size() == 1 ? groups.getFirst() : "";
        boolean isGroup = groups.isEmpty()
                && listened.stream().allMatch(each -> each.group().equalsIgnoreCase(inferred));
        return new ServiceName(isValid(inferred) && !isGroup ? inferred : "");
    }

    private static String joinOwnNames(Collection<ConfigKey> listened) {
        List<String> stems = listened.stream()
                .map(each -> SUFFIX.matcher(each.dataId()).replaceFirst(""))
                .filter(each -> !isShared(each))
                .distinct()
                .sorted()
                .limit(Names.LENGTH_MAX)
                .toList();
        return stems.stream()
                .filter(each -> stems.stream().noneMatch(other -> each.startsWith(other + "-")))
                .collect(Collectors.joining(":"));
    }

    private static boolean isShared(String name) {
        return name.length() <= Names.LENGTH_MAX && SHARED.matcher(name).matches();
    }

    private static boolean isValid(String name) {
        try {
            Names.require("application", name);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns the application of this client, as it reads the files of a group. */
    String orElse(String group) {
        return name.isEmpty() ? group : name;
    }

    InstanceSpec assignTo(InstanceSpec instance) {
        return ReadingApplication.assign(instance, orElse(instance.application()));
    }
}
