package dev.attune.server;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Gives options that are not on the command line the values of environment variables, as containers set them. */
final class EnvironmentOptions implements IDefaultValueProvider {
    private final Map<String, String> environment;
    private final IDefaultValueProvider next;

    /** @param next supplies the values that the environment lacks */
    EnvironmentOptions(Map<String, String> environment, IDefaultValueProvider next) {
        this.environment = environment;
        this.next = next;
    }

    /** The variable of an option: {@code ATTUNE_SERVER_DATA_DIR} for {@code --data-dir}. */
    static String variable(String option) {
        return "ATTUNE_SERVER_" + option.substring(2).replace('-', '_').toUpperCase(Locale.ROOT);
    }

    @Override
    public @Nullable String defaultValue(ArgSpec argument) throws Exception {
        if (argument instanceof OptionSpec option)
            for (String name : option.names()) {
                String value = name.startsWith("--") ? environment.get(variable(name)) : null;
                if (value != null && !value.isEmpty()) return value;
            }
        return next.defaultValue(argument);
    }
}
