package dev.attune.services.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.access.Verb;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Every public method of services × anonymous, each role, a token for each verb, and one for elsewhere. Each method takes the
 * caller first and has a row that says what it asks for.
 */
public final class ServiceMatrix {
    private final Set<String> forNobody;
    private final Map<String, Row> rows = new TreeMap<>();

    /** @param forNobody methods that the centre itself calls, as in {@code TokenService.authenticate} */
    public ServiceMatrix(String... forNobody) {
        this.forNobody = Set.of(forNobody);
    }

    /** What a call needs, and the call. */
    private record Row(Needs needs, Function<Principal, ?> call) {}

    /** A permission, or verbs on files of the environment. */
    private record Needs(Permission permission, Set<Verb> verbs) {}

    /** Calls every method of the services as every caller. */
    public void check(Class<?>... services) {
        Map<String, Principal> callers = callers();
        Set<String> methods = new TreeSet<>();
        for (Class<?> service : services) methods(service, methods);

        assertThat(rows.keySet()).as("methods with a row").containsExactlyInAnyOrderElementsOf(methods);
        rows.forEach((method, row) -> callers.forEach((name, caller) -> assertThat(outcome(row, caller))
                .as("%s by %s", method, name)
                .isEqualTo(expected(row.needs, name, caller))));
    }

    private static Map<String, Principal> callers() {
        Map<String, Principal> callers = new LinkedHashMap<>();
        callers.put("anonymous", Principal.ANONYMOUS);
        for (Role role : Role.values()) callers.put(role.word(), new Principal(role.word(), Optional.of(role), ""));
        for (Verb verb : Verb.values()) callers.put("scoped " + verb.word(), scoped("prod", verb));
        callers.put("elsewhere", scoped("test", Verb.ADMIN));
        return callers;
    }

    private static Principal scoped(String environment, Verb verb) {
        FilePermissions rights = new FilePermissions(List.of(new Grant(environment, "*", "*", EnumSet.of(verb))));
        return new Principal("scoped", Optional.of(Role.SCOPED), "", 0, rights, List.of(), 0);
    }

    private static String expected(Needs needs, String name, Principal caller) {
        if (name.equals("anonymous")) return "unauthenticated";
        if (needs.verbs.isEmpty()) return caller.may(needs.permission) ? "allowed" : "denied";
        Set<Verb> has = verbs(name);
        if (has.containsAll(needs.verbs)) return "allowed";
        return has.contains(Verb.READ) ? "denied" : "absent";
    }

    private static Set<Verb> verbs(String caller) {
        return switch (caller) {
            case "reader", "scoped read" -> EnumSet.of(Verb.READ);
            case "publisher" -> EnumSet.complementOf(EnumSet.of(Verb.READ_SECRET, Verb.ADMIN, Verb.EMERGENCY));
            case "admin" -> EnumSet.allOf(Verb.class);
            case "scoped admin" -> EnumSet.complementOf(EnumSet.of(Verb.EMERGENCY));
            case "scoped", "monitor", "elsewhere" -> EnumSet.noneOf(Verb.class);
            case "scoped read-secret" -> EnumSet.of(Verb.READ_SECRET);
            case "scoped issue-token" -> EnumSet.of(Verb.ISSUE_TOKEN);
            case "scoped report" -> EnumSet.of(Verb.REPORT);
            default -> EnumSet.of(Verb.READ, Verb.parse(caller.substring("scoped ".length())));
        };
    }

    private static String outcome(Row row, Principal caller) {
        try {
            if (row.call.apply(caller) instanceof CompletableFuture<?> future) future.join();
            return "allowed";
        } catch (AttuneException | CompletionException e) {
            AttuneException refused = (AttuneException) Problems.unwrap(e);
            return switch (refused.code()) {
                case UNAUTHENTICATED -> "unauthenticated";
                case PERMISSION_DENIED -> "denied";
                case NOT_FOUND ->
                    Set.of(absent(), absent() + " The token belongs to " + caller.name() + ".")
                                    .contains(refused.getMessage())
                            ? "absent"
                            : "allowed";
                // Whatever else speaks against it, the caller may try.
                default -> "allowed";
            };
        }
    }

    private static String absent() {
        return String.valueOf(FilePermissions.absent().getMessage());
    }

    /** Adapts a method without a result. */
    public static Function<Principal, Boolean> run(Consumer<Principal> call) {
        return caller -> {
            call.accept(caller);
            return true;
        };
    }

    public void row(String method, Permission needed, Function<Principal, ?> call) {
        rows.put(method, new Row(new Needs(needed, Set.of()), call));
    }

    /** A method that asks for verbs on files of {@code prod/orders}. */
    public void row(String method, Set<Verb> needed, Function<Principal, ?> call) {
        rows.put(method, new Row(new Needs(Permission.KNOWN, needed), call));
    }

    /** Adds the public methods of a service, with how many parameters each has. */
    private void methods(Class<?> service, Set<String> names) {
        for (Method each : service.getDeclaredMethods()) {
            int modifiers = each.getModifiers();
            if (!Modifier.isPublic(modifiers) || Modifier.isStatic(modifiers) || each.isSynthetic()) continue;
            if (forNobody.contains(service.getSimpleName() + "." + each.getName())
                    && !List.of(each.getParameterTypes()).contains(Principal.class)) continue;
            assertThat(each.getParameterTypes()).as(each.toString()).startsWith(Principal.class);
            names.add(service.getSimpleName() + "." + each.getName() + "/" + each.getParameterCount());
        }
    }
}
