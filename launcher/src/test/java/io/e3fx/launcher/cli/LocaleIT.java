package io.e3fx.launcher.cli;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.e3fx.launcher.cluster.MemberProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands in the C locale, as on a system where the start script finds no UTF-8 locale. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere, Java does not take its charset from LC_ALL")
@Tag("extended")
class LocaleIT {

    private static final String ADVICE = "in this locale: set LC_ALL to a UTF-8 locale";

    @AutoClose
    private static MemberProcesses member;

    private static String classPath;

    @TempDir
    private Path home;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        assumeThat(System.getProperty("java.home") + folder)
                .as("needs the JDK and the temporary directory on ASCII paths")
                .isASCII();
        classPath = asciiClassPath(folder);
        member = MemberProcesses.start(folder, 1);
    }

    @Test
    void keysAndValuesAreStoredByteForByte() throws Exception {
        CommandRun run = shell("""
                "$@" etcdctl put a北 "$(printf 'caf\\351')"
                printf '\\nput "a\\\\xfe" \\351\\n\\n\\n' | "$@" etcdctl txn
                """);

        assertThat(stored("a"))
                .as(run.out())
                .containsExactly("\\x61\\xe5\\x8c\\x97", "\\x63\\x61\\x66\\xe9", "\\x61\\xfe", "\\xe9");
    }

    @Test
    @Tag("long")
    void otherArgumentsMustBeUtf8() throws Exception {
        CommandRun run = shell("""
                "$@" etcdctl role add "$(printf '\\351')" || "$@" ctl set /b "$(printf '\\351')"
                """);

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out().lines()).hasSize(2).allMatch(line -> line.contains("is not valid UTF-8"));
    }

    @Test
    @Tag("long")
    void newPasswordMustBeUtf8() throws Exception {
        CommandRun run = shell("""
                printf 'gr\\374n\\n' | "$@" etcdctl user add a --interactive=false ||
                printf 'gr\\374n\\ngr\\374n\\n' | "$@" etcdctl user add b ||
                printf 'gr\\374n\\n' | "$@" ctl user add c
                """);

        assertThat(run.out().lines())
                .filteredOn(line -> line.contains("the password is not valid UTF-8"))
                .hasSize(3);
    }

    @Test
    @Tag("long")
    void directoryThatJavaCannotDecodeIsNotMistakenForAnother() throws Exception {
        CommandRun run = shell("""
                export LC_ALL=C.UTF-8
                name=$(printf 'gr\\374n') && mkdir "$name"
                E3FX_HOME=$name "$@" ls || (cd "$name" && "$@" export out.json --endpoints "$ETCDCTL_ENDPOINTS")
                """);

        assertThat(run.out().lines())
                .filteredOn(line -> line.contains("set LC_ALL to a locale with its charset"))
                .hasSize(2);
    }

    @Test
    void fileNameThatJavaCannotDecodeNeverBecomesAKey() throws Exception {
        CommandRun run = shell("""
                mkdir in && echo 1 > in/北京 && "$@" import in --prefix c/ --yes --endpoints "$ETCDCTL_ENDPOINTS"
                """);

        assertThat(stored("c")).isEmpty();
        assertThat(run.out()).contains("is not valid in the charset of this locale");
    }

    @Test
    void fileNameThatJavaCannotEncodeGetsAdvice() throws Exception {
        assertThat(shell("\"$@\" du 北京.db").out()).contains("北京.db " + ADVICE);
    }

    @Test
    @Tag("long")
    void programNeverReceivesQuestionMarks() throws Exception {
        CommandRun run = shell("\"$@\" etcdctl lock d -- echo 北京");

        assertThat(run.out()).contains(ADVICE).doesNotContain("??");
        assertThat(run.status()).isEqualTo(1);
    }

    @Test
    @Tag("long")
    void variablesAreReadAsUtf8() throws Exception {
        assertThat(shell("E3FX_HOME=北京 \"$@\" ls").out()).contains("北京 " + ADVICE);
    }

    /** Runs a script in which {@code "$@"} is e3fx. */
    private CommandRun shell(String script) throws Exception {
        String setup =
                "cd \"$E3FX_HOME\"; export LC_ALL=C ETCDCTL_DIAL_TIMEOUT=30s ETCDCTL_COMMAND_TIMEOUT=30s ETCDCTL_ENDPOINTS=";
        ProcessBuilder builder = CommandProcess.builder(home);
        builder.command().set(builder.command().indexOf("-cp") + 1, classPath);
        builder.command().addAll(0, List.of("sh", "-c", setup + url() + "\n" + script, "sh"));
        return CommandProcess.run(builder);
    }

    /** Copies the jars with a non-ASCII path, which Java cannot open in the C locale. */
    private static String asciiClassPath(Path copies) throws IOException {
        StringJoiner entries = new StringJoiner(":");
        for (String entry : System.getProperty("java.class.path").split(":", -1)) {
            Path file = Path.of(entry);
            if (US_ASCII.newEncoder().canEncode(entry)) {
                entries.add(entry);
            } else if (Files.isRegularFile(file)) {
                entries.add(Files.copy(file, Files.createTempFile(copies, "", ".jar"), REPLACE_EXISTING)
                        .toString());
            }
        }
        return entries.toString();
    }

    private static List<String> stored(String prefix) {
        CommandRun get = CommandRun.of(
                Map.of("ETCDCTL_ENDPOINTS", url(), "ETCDCTL_COMMAND_TIMEOUT", "30s"),
                "etcdctl",
                "get",
                prefix,
                "--prefix",
                "--hex");
        assertThat(get.status()).as(get.err()).isZero();
        return get.out().lines().toList();
    }

    private static String url() {
        return member.clientUrls().getFirst().toString();
    }
}
