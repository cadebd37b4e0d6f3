package dev.attune.spring.dryrun;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Supplies the results of calls whose code is not interpreted, such as the lookup of a bean. */
@FunctionalInterface
public interface CallModel {
    /** A model that knows no call. */
    CallModel NONE = (owner, method, arguments) -> null;

    /** Returns null if the model does not know the call. The arguments begin with the receiver, if there is one. */
    @Nullable Object call(Class<?> owner, String method, List<Object> arguments);

    /** Accounts for skipped code that may call methods with these names, with these string and class literals. */
    default void skip(Set<String> methods, Set<Object> literals) {}
}
