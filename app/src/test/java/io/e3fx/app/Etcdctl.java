package io.e3fx.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.util.List;

/** The real etcdctl, for the v3 API. */
public final class Etcdctl {

    private Etcdctl() {}

    /** Runs etcdctl, expects success, and returns its output. */
    public static String run(List<String> arguments) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(ExternalProgram.ETCDCTL.path(), "--dial-timeout=30s", "--command-timeout=30s");
        builder.command().addAll(arguments);
        builder.environment().put("ETCDCTL_API", "3");
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("%s: %s", arguments, output).isZero();
        return output;
    }
}
