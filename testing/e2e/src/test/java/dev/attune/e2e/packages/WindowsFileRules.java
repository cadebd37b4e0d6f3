package dev.attune.e2e.packages;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.namedOneOf;
import static net.bytebuddy.matcher.ElementMatchers.takesArgument;

import java.io.IOException;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.asm.AsmVisitorWrapper;

/** A Java agent that makes the JDK refuse what it refuses on Windows: POSIX permissions, and opening a folder. */
public final class WindowsFileRules {
    private WindowsFileRules() {}

    public static void premain(String unused, Instrumentation jvm) throws Exception {
        redefine(
                jvm,
                Files.class,
                Advice.to(NoPermissions.class).on(namedOneOf("getPosixFilePermissions", "setPosixFilePermissions")),
                Advice.to(NoAttributes.class).on(namedOneOf("createDirectory", "newByteChannel")));
        redefine(
                jvm,
                FileChannel.class,
                Advice.to(NoAttributes.class).on(named("open")),
                Advice.to(NoFolders.class).on(named("open").and(takesArgument(0, Path.class))));
        redefine(
                jvm,
                FileSystems.getDefault().getClass(),
                Advice.withCustomMapping()
                        .with(new Advice.AssignReturned.Factory())
                        .to(NoPosixView.class)
                        .on(named("supportedFileAttributeViews")));
        // The JDK chooses its socket code by this property, so that code is loaded first.
        try (SocketChannel socket = SocketChannel.open()) {
            socket.supportedOptions();
        }
        System.setProperty("os.name", "Windows 11");
    }

    private static void redefine(Instrumentation jvm, Class<?> type, AsmVisitorWrapper... advice) throws Exception {
        byte[] code = new ByteBuddy()
                .decorate(type)
                .visit(new AsmVisitorWrapper.Compound(advice))
                .make()
                .getBytes();
        jvm.redefineClasses(new ClassDefinition(type, code));
    }

    static final class NoPermissions {
        private NoPermissions() {}

        @Advice.OnMethodEnter
        @SuppressWarnings("DoNotCallSuggester") // its code is copied into the JDK's methods
        static void enter() {
            throw new UnsupportedOperationException("Windows has no POSIX permissions");
        }
    }

    static final class NoAttributes {
        private NoAttributes() {}

        @Advice.OnMethodEnter
        static void enter(@Advice.AllArguments Object[] arguments) {
            if (arguments[arguments.length - 1] instanceof FileAttribute<?>[] attributes && attributes.length > 0)
                throw new UnsupportedOperationException("Windows has no POSIX permissions");
        }
    }

    static final class NoFolders {
        private NoFolders() {}

        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(0) Path path) throws IOException {
            if (Files.isDirectory(path)) throw new AccessDeniedException(path.toString());
        }
    }

    static final class NoPosixView {
        private NoPosixView() {}

        @Advice.OnMethodExit
        @Advice.AssignReturned.ToReturned
        static Set<String> exit() {
            return Set.of("basic");
        }
    }
}
