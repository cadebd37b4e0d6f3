package dev.attune.services.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Verb;
import dev.attune.model.config.Coordinate;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class GrantContainmentTest {
    private static final List<String> PATTERNS = List.of(
            "*",
            "**",
            "e*",
            "*t*",
            "east",
            "east/*",
            "east/a.yaml",
            "*/*",
            "e*/*",
            "*.yaml",
            "a*.yaml",
            "a.yaml",
            "east/*.yaml");

    @Test
    void containedGrant_reachesNoFurtherFile() {
        int contained = 0;
        for (String held : PATTERNS)
            for (String issued : PATTERNS) {
                contained += check(
                        new Grant("*", "app", held, Set.of(Verb.READ)),
                        new Grant("*", "app", issued, Set.of(Verb.READ)));
                contained += check(
                        new Grant(held, "app", "*", Set.of(Verb.READ)),
                        new Grant(issued, "app", "*", Set.of(Verb.READ)));
            }
        assertThat(contained).isGreaterThan(4 * PATTERNS.size());
    }

    private static int check(Grant held, Grant issued) {
        FilePermissions issuer = new FilePermissions(List.of(held));
        if (!issuer.allowsAll(Verb.READ, issued)) return 0;
        for (String environment : List.of("east", "eu", "test", "prod"))
            for (String overlay : List.of("default", "east"))
                for (String name : List.of("a.yaml", "b.json", "east/a.yaml", "eu/b.json", "e.txt")) {
                    Coordinate file = new Coordinate(environment, "app", overlay, name);
                    if (new FilePermissions(List.of(issued)).allows(Verb.READ, file))
                        assertThat(issuer.allows(Verb.READ, file))
                                .as("%s issues %s for %s", held, issued, file)
                                .isTrue();
                }
        return 1;
    }
}
