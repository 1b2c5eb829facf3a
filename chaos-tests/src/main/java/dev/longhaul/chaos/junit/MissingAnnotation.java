package dev.longhaul.chaos.junit;

import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Adds the sentence that helps to the failure of a test that takes a parameter of this package without {@link LonghaulCluster}: JUnit itself
 * knows no extension then, and cannot tell which is missing. Found by JUnit's launcher as a service.
 */
public final class MissingAnnotation implements TestExecutionListener {
    private static final String OURS = MissingAnnotation.class.getPackageName() + ".";

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        result.getThrowable().filter(ParameterResolutionException.class::isInstance)
                .filter(failure -> isUnknown(String.valueOf(failure.getMessage())))
                .ifPresent(failure -> tell(failure, new MissingCluster(test.getDisplayName())));
    }

    /** To who reads the failure's trace, and to who reads what a build prints: Surefire has taken the trace by now. */
    private static void tell(Throwable failure, MissingCluster missing) {
        failure.addSuppressed(missing);
        System.err.println("longhaul: " + missing.getMessage());
    }

    private static boolean isUnknown(String message) {
        return message.startsWith("No ParameterResolver registered for parameter") && message.contains(OURS);
    }

    /** Stands below the failure, without a trace of its own. */
    private static final class MissingCluster extends RuntimeException {
        private static final long serialVersionUID = 1L;

        MissingCluster(String test) {
            super(test + " has a Longhaul parameter, but neither the test nor its class has @LonghaulCluster. Add the"
                    + " annotation to one of them.",
                    null, false, false);
        }
    }
}
