package io.e3fx.launcher.cluster;

import static io.e3fx.testkit.ExternalProgram.LOCALEDEF;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs a member's JVM with the native encoding of Chinese Windows. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the GNU C library")
@Tag("extended")
@Timeout(120)
class GbkLocaleIT {

    @TempDir
    private Path folder;

    @Test
    void memberReportsInUtf8AndGetsItsCacheBelowAChinesePath() throws Exception {
        var _ = run(new ProcessBuilder(LOCALEDEF.path(), "-i", "C", "-f", "GBK", folder + "/zh_CN.GBK"));
        assumeThat(folder.resolve("zh_CN.GBK/LC_CTYPE"))
                .as("needs the GBK charmap (Debian: locales)")
                .exists();
        // The checkout's own path may be invalid in GBK.
        for (Path file : NodeCacheFile.inputs(NodeRuntime.find().nodeLib())) {
            Files.copy(file, folder.resolve(file.getFileName()));
        }
        AotOutput aot = new AotOutput(Path.of("张三", "node.aot"));

        assertThat(member(List.of(), "--张三")).contains("-张三");

        String training = member(aot.recordOptions(), "--version") + member(aot.createOptions(), "--version");
        assertThat(member(List.of("-XX:AOTMode=on", "-XX:AOTCache=" + aot.cache()), "--version"))
                .as(training)
                .contains("etcd Version:");
    }

    /** Goes through a script, because this JVM would encode the arguments as UTF-8. */
    private String member(List<String> options, String flag) throws Exception {
        String script = "mkdir -p 张三; \"$1\" @jvm.options " + String.join(" ", options) + " -jar node-*.jar " + flag;
        Files.writeString(folder.resolve("script"), script, Charset.forName("GBK"));
        ProcessBuilder shell = ChildJvm.processBuilder(
                List.of("sh", "script", NodeRuntime.find().java().toString()));
        shell.environment().putAll(Map.of("LOCPATH", folder.toString(), "LC_ALL", "zh_CN.GBK"));
        return run(shell);
    }

    private String run(ProcessBuilder builder) throws Exception {
        Process process =
                builder.directory(folder.toFile()).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        var _ = process.waitFor();
        return printed;
    }
}
