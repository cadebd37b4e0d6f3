package dev.attune.cli.command.support;

import dev.attune.api.catalog.CatalogInfo;
import dev.attune.cli.api.ApiPath;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;

/** Reports an empty pipe as the content of a release, because the command before it may have failed. */
public final class EmptyPipeCheck {
    private static final String PROBLEM = "the input is empty; the command before the pipe may have failed";

    private EmptyPipeCheck() {}

    /** Reads a content. An empty pipe is refused in a strict environment, and causes a warning in others. */
    public static byte[] readContent(CommandContext context, String environment, String source) throws IOException {
        byte[] content = InputReader.read(source, context.terminal(), context.workingDirectory());
        boolean pipe = source.equals("-") || source.equals("/dev/stdin") || source.startsWith("/dev/fd/");
        if (content.length > 0 || !pipe) return content;
        if (isStrict(context, environment))
            throw new IllegalArgumentException(
                    PROBLEM + " (expected: a content; to empty the file, give /dev/null as the local file)");
        context.terminal().say("warning: " + PROBLEM + ". The release will be empty; attune rollback undoes it.");
        return content;
    }

    private static boolean isStrict(CommandContext context, String environment) {
        try {
            return context.client()
                    .get(ApiPath.environment(environment), CatalogInfo.class)
                    .body()
                    .strict();
        } catch (AttuneException e) {
            // The environment is new.
            if (e.code() == ErrorCode.NOT_FOUND) return false;
            throw e;
        }
    }
}
