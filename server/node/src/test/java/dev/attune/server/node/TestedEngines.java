package dev.attune.server.node;

import dev.attune.harness.junit.RunScope;
import dev.attune.server.options.Engine;
import java.util.List;

/** The engines of {@link RunScope#listEngines}, for a slow test that takes an {@link Engine}. */
final class TestedEngines {
    static final String SOURCE = "dev.attune.server.node.TestedEngines#list";

    private TestedEngines() {}

    static List<Engine> list() {
        return RunScope.listEngines().stream().map(Engine::named).toList();
    }
}
