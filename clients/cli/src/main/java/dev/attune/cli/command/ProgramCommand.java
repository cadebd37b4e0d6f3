package dev.attune.cli.command;

import dev.attune.cli.command.support.UnixRequirement;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/**
 * A program of the distribution that has its own command line. The launcher starts it directly, with the JVM flags it
 * needs. These commands represent it in help and completion, and also run it if the CLI was started without the
 * launcher.
 */
abstract class ProgramCommand implements Callable<Integer> {
    private final String mainClass;

    @Unmatched
    final List<String> arguments = new ArrayList<>();

    ProgramCommand(String mainClass) {
        this.mainClass = mainClass;
    }

    @Override
    public Integer call() throws Exception {
        try {
            Class.forName(mainClass).getMethod("main", String[].class).invoke(null, (Object)
                    arguments.toArray(String[]::new));
            // If main returns, its threads are still running. Wait until they exit the process.
            Thread.currentThread().join();
            return 0;
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("this installation has only the client (missing: " + mainClass + ")", e);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Exception cause) throw cause;
            throw e;
        }
    }

    @Command(description = "Start a node.")
    static final class Server extends ProgramCommand {
        Server() {
            super("dev.attune.server.ServerMain");
        }
    }

    @Command(description = "Start a demonstration: three nodes and sample services.")
    static final class Demo extends ProgramCommand {
        Demo() {
            super("dev.attune.examples.demo.Demo");
        }

        @Override
        public Integer call() throws Exception {
            UnixRequirement.check("demo");
            return super.call();
        }
    }

    @Command(description = "Test the consensus engines in simulated time, with faults.")
    static final class Simulate extends ProgramCommand {
        Simulate() {
            super("dev.attune.simulator.run.SimulateMain");
        }
    }
}
