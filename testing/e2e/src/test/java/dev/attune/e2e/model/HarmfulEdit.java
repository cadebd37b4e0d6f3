package dev.attune.e2e.model;

import java.util.Collections;

/** The edits that break a {@link Gateway}. Each knows its symptom in a served text, without any rule of the product. */
enum HarmfulEdit {
    DEAD_BACKEND,
    DEAD_HOST,
    DEAD_ROUTE,
    MISSING_ROUTE,
    FALLBACK_FIRST;

    void applyTo(Gateway gateway) {
        switch (this) {
            case DEAD_BACKEND -> gateway.get("orders").backend = "dead";
            case DEAD_HOST -> gateway.get("orders").hosts += " dead";
            case DEAD_ROUTE -> gateway.routes.add(1, new Gateway.Route("beta", "dead"));
            case MISSING_ROUTE -> gateway.routes.remove(gateway.get("admin"));
            case FALLBACK_FIRST -> Collections.rotate(gateway.routes, 1);
        }
    }

    boolean isIn(String text) {
        return switch (this) {
            case DEAD_BACKEND, DEAD_HOST, DEAD_ROUTE -> text.contains("dead");
            case MISSING_ROUTE -> !text.contains("admin");
            case FALLBACK_FIRST -> text.indexOf("fallback") < text.indexOf("orders");
        };
    }
}
