package dev.attune.testkit.bridge;

import dev.attune.config.edit.KeyEdits;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.format.Document;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.testkit.internal.ServerRuntime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Calls the server's code for the testkit, which instantiates this class by its name. */
public final class EmbeddedRuntime implements ServerRuntime {

    @Override
    public ServerRuntime.Node start(Path directory) throws IOException, InterruptedException {
        // Libraries find their plugins through the context class loader, which the node's threads inherit.
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        thread.setContextClassLoader(EmbeddedRuntime.class.getClassLoader());
        try {
            return EmbeddedNode.start(directory);
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    @Override
    public @Nullable Map<String, String> readKeys(String file, Bytes text) {
        return Document.read(file, text).keys();
    }

    @Override
    public Bytes setKey(String file, Bytes text, String key, String value) {
        return KeyEdits.set(file, text, key, value);
    }

    @Override
    public Bytes removeKey(String file, Bytes text, String key) {
        return KeyEdits.remove(file, text, key);
    }

    @Override
    public Bytes setFlag(Bytes text, String flag, Object value) {
        String variant = value instanceof Boolean on ? (on ? "on" : "off") : "test";
        Map<String, ?> definition =
                Map.of("state", "ENABLED", "variants", Map.of(variant, value), "defaultVariant", variant);
        return FlagFile.parse(text, NodeLimits.parsing())
                .replace(flag, Json.write(definition).toUtf8())
                .document()
                .bytes();
    }
}
