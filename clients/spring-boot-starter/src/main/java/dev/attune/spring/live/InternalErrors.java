package dev.attune.spring.live;

import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.regex.Pattern;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/** Distinguishes a failure of the starter from an invalid value. Only an invalid value may reject a release. */
final class InternalErrors {
    private static final Log LOG = LogFactory.getLog(InternalErrors.class);
    private static final Pattern STARTER_CLASS =
            Pattern.compile("dev\\.attune\\.spring\\.(adapter|bind|cloud|live|source)\\..*");
    private static final List<Class<?>> BUGS = List.of(
            NullPointerException.class,
            ClassCastException.class,
            IndexOutOfBoundsException.class,
            NoSuchElementException.class);

    private InternalErrors() {}

    /** Runs one check of a release. Returns false if an internal error has skipped it; any other exception is thrown. */
    static boolean runCheck(Runnable check) {
        try {
            check.run();
            return true;
        } catch (RuntimeException | LinkageError e) {
            if (!logIfInternal(e)) throw e;
            return false;
        }
    }

    /** Logs a failure that says nothing about the released values, and returns whether it is one. */
    static boolean logIfInternal(Throwable failure) {
        boolean internal = failure instanceof LinkageError
                || failure instanceof TypeNotPresentException
                || (BUGS.stream().anyMatch(bug -> bug.isInstance(failure)) && isThrownByStarter(failure));
        if (internal) LOG.error("Skipped a check of a release because of an internal error", failure);
        return internal;
    }

    private static boolean isThrownByStarter(Throwable failure) {
        return Arrays.stream(failure.getStackTrace())
                .map(StackTraceElement::getClassName)
                .filter(name -> !name.startsWith("java."))
                .limit(1)
                .anyMatch(STARTER_CLASS.asMatchPredicate());
    }
}
