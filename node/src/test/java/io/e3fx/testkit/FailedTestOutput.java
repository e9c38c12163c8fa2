package io.e3fx.testkit;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Names the file to which Maven has redirected the output of a failed test. JUnit loads it as a service. */
public final class FailedTestOutput implements TestExecutionListener {

    /** Maven redirects {@code System.err}, but shows what the process itself writes. */
    private final PrintStream console = new PrintStream(new FileOutputStream(FileDescriptor.err), true);

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() != TestExecutionResult.Status.FAILED || !Boolean.getBoolean("e3fx.test.redirected")) {
            return;
        }
        for (UniqueId.Segment segment : test.getUniqueIdObject().getSegments()) {
            if (segment.getType().equals("class")) {
                Path file = Path.of(System.getProperty("e3fx.test.reports"), segment.getValue() + "-output.txt");
                console.println(test.getDisplayName() + " failed. Its output, if any, is in " + file);
            }
        }
    }
}
