package dev.attune.e2e.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A gateway's routes, which can be written as a YAML list or as an nginx file. Mutable. */
final class Gateway {
    final List<Route> routes = new ArrayList<>();
    String comment = "routes";
    String indent = "  ";
    String lineEnd = "\n";

    /** One route. All routes also have a line in common. */
    static final class Route {
        final String id;
        String backend;
        String hosts = "internal";

        Route(String id, String backend) {
            this.id = id;
            this.backend = backend;
        }
    }

    /** Creates the first version, and applies edits to it. */
    Gateway(List<Consumer<Gateway>> edits) {
        for (String id : List.of("orders", "search", "admin", "fallback")) routes.add(new Route(id, id + "-0"));
        edits.forEach(each -> each.accept(this));
    }

    Route get(String id) {
        return routes.stream().filter(each -> each.id.equals(id)).findFirst().orElseThrow();
    }

    String format(String file) {
        boolean yaml = file.endsWith(".yaml");
        StringBuilder text = new StringBuilder("# " + comment + "\n" + (yaml ? "routes:\n" : "server {\n"));
        for (Route each : routes)
            text.append(String.format(
                    yaml
                            ? "\t- id: %s\n\t  uri: http://%s\n\t  hosts: %s\n\t  filters: [StripPrefix=1]\n"
                            : "\tlocation /%s {\n\t\tproxy_pass http://%s;\n\t\tvalid_referers %s;\n\t\tgzip on;\n\t}\n",
                    each.id,
                    each.backend,
                    each.hosts));
        return text.append(yaml ? "" : "}\n").toString().replace("\t", indent).replace("\n", lineEnd);
    }
}
