package dev.attune.services.auth;

import dev.attune.access.ClaimPatterns;
import dev.attune.access.Grant;
import dev.attune.model.config.Coordinate;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Works a trust rule backwards: from files to the claims that a workload needs for them.
 *
 * @param groups the groups that exist
 */
public record TrustRuleExpander(TrustRule rule, Set<String> groups) {
    /** Returns the permissions of the workloads that may reach the files, by their claims. A remaining placeholder stands for any name. */
    public Map<String, Scope> expand(Collection<Coordinate> files) {
        Set<Map<String, String>> captures = new HashSet<>();
        for (Grant grant : rule.grants()) for (Coordinate file : files) captures.addAll(capture(grant, file));
        for (String template : rule.groups())
            for (String group : groups)
                captures.addAll(ClaimPatterns.match(Map.of("group", template), Map.of("group", group)));
        Map<String, Scope> scopes = new TreeMap<>();
        for (Map<String, String> each : captures) {
            Map<String, String> names = new HashMap<>(each);
            for (String pattern : rule.claims().values())
                ClaimPatterns.listPlaceholders(pattern).forEach(name -> names.putIfAbsent(name, "{" + name + "}"));
            findScope(names).ifPresent(scope -> scopes.put(describeClaims(names), scope));
        }
        return scopes;
    }

    private static Set<Map<String, String>> capture(Grant grant, Coordinate file) {
        Map<String, ?> address = Map.of(
                "env",
                file.environment(),
                "app",
                file.application(),
                "file",
                List.of(file.file(), file.cluster() + "/" + file.file()));
        Set<Map<String, String>> found = ClaimPatterns.match(
                Map.of("env", grant.environment(), "app", grant.application(), "file", grant.file()), address);
        // A grant on another file of the application can reveal an imported secret.
        return found.isEmpty()
                ? ClaimPatterns.match(Map.of("env", grant.environment(), "app", grant.application()), address)
                : found;
    }

    private Optional<Scope> findScope(Map<String, String> names) {
        try {
            return Optional.of(rule.fill(names, groups::contains));
        } catch (IllegalArgumentException e) {
            // A name is too long for a grant, so the rule would refuse this workload.
            return Optional.empty();
        }
    }

    private String describeClaims(Map<String, String> names) {
        return rule.claims().entrySet().stream()
                .map(each -> each.getKey() + "=" + ClaimPatterns.fill(each.getValue(), names))
                .collect(Collectors.joining(" "));
    }
}
