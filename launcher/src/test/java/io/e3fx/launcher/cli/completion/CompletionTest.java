package io.e3fx.launcher.cli.completion;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cli.CompletionScripts;
import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the completion scripts in the real shells. */
@Timeout(60)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
@Tag("extended")
class CompletionTest {

    /**
     * For each shell, a script that runs the completion and prints one candidate per line. The zsh script replaces
     * zsh's completion helpers with stubs.
     */
    private static final Map<Completion.Shell, String> DRIVERS =
            Map.of(Completion.Shell.BASH, """
                    source "$SCRIPT"
                    COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1))
                    compopt() { echo FILES; }
                    _e3fx
                    printf '%s\\n' "${COMPREPLY[@]}"
                    """, Completion.Shell.ZSH, """
                    compdef() { :; }
                    _describe() {
                        [[ $1 == -o ]] && shift
                        local -a all; all=("${(@P)2}")
                        print -rl -- ${(M)${all%%:*}:#$PREFIX*}
                    }
                    _files() { print FILES; }
                    compset() { PREFIX=${PREFIX#*=}; }
                    source "$SCRIPT"
                    words=("$@"); CURRENT=$#; PREFIX=${words[CURRENT]}
                    _e3fx
                    """, Completion.Shell.FISH, """
                    source $SCRIPT
                    complete -C (string join ' ' -- $argv) | string replace -r '\\t.*' ''
                    """);

    /** Runs zsh with its real completion system on a pseudo-terminal, and exits once the line is completed. */
    private static final String ZSH_AT_A_TERMINAL = """
            zmodload zsh/zpty
            zpty z 'TERM=dumb zsh -f -i'
            # Omit the completions of other programs: compinit would read a thousand files.
            zpty -w z 'fpath=(${fpath:#*/(Unix|Linux|BSD|Darwin|Debian|Solaris|X|vendor-completions)})'
            zpty -w z 'autoload -Uz compinit; '$1'; print READY-$((1 + 1))'
            zpty -r z said '*READY-2*'
            zpty -n -w z $'e3fx stop -c dev.2 o\\t'
            zpty -r z said '*other.x*'
            zpty -d z
            """;

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    @BeforeEach
    void createClusters() throws Exception {
        for (String cluster : List.of("default", "demo", "dev.2")) {
            ClusterFixture.prepare(home.resolve("clusters").resolve(cluster));
        }
        Path two = home.resolve("clusters/dev.2/cluster.json");
        Files.writeString(two, Files.readString(two).replace("etcd3", "other.x"));
        Files.createDirectories(home.resolve("clusters/none"));
        Files.createFile(home.resolve("etcfile"));
    }

    @ParameterizedTest
    @EnumSource
    void completesCommands(Completion.Shell shell) throws Exception {
        assertThat(candidates(shell, "")).contains("up", "run", "ctl", "etcdctl", "node", "app", "ls");
        assertThat(candidates(shell, "etcdctl", "endpoint", "")).containsExactlyInAnyOrder("health", "status");
        assertThat(candidates(shell, "st")).containsExactlyInAnyOrder("start", "stop", "status");
        assertThat(candidates(shell, "ctl", "member", "")).containsExactlyInAnyOrder("add", "list", "remove", "update");
    }

    @ParameterizedTest
    @EnumSource
    void completesOptionsOfCurrentCommand(Completion.Shell shell) throws Exception {
        assertThat(candidates(shell, "up", "--d")).containsExactly("--detach");
        assertThat(candidates(shell, "up", "--"))
                .containsExactlyInAnyOrder(
                        "--auth",
                        "--tls",
                        "--server-tls",
                        "--listen",
                        "--insecure",
                        "--base-port",
                        "--cluster",
                        "--detach",
                        "--fresh",
                        "--from",
                        "--help",
                        "--host-whitelist",
                        "--member-flag",
                        "--members",
                        "--seed",
                        "--seed-lists",
                        "--seed-documents",
                        "--seed-prefix",
                        "--memory",
                        "--move-to",
                        "--unset-member-flag",
                        "--yes");
        assertThat(candidates(shell, "ls", "-")).contains("--json").doesNotContain("--detach");
    }

    @ParameterizedTest
    @EnumSource
    void completesClusterNames(Completion.Shell shell) throws Exception {
        for (List<String> words : List.of(
                List.of("up", "d"),
                List.of("ps", "--json", "d"),
                List.of("stop", "-c", "d"),
                List.of("up", "--cluster", "d"))) {
            assertThat(candidates(shell, words.toArray(String[]::new)))
                    .as(words.toString())
                    .containsExactlyInAnyOrder("default", "demo", "dev.2");
        }
    }

    @ParameterizedTest
    @EnumSource
    void completesMembersOfSelectedCluster(Completion.Shell shell) throws Exception {
        assertThat(candidates(shell, "stop", ""))
                .containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3", "leader", "follower");
        assertThat(candidates(shell, "logs", "-f", "etcd1", "etc"))
                .containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3");
        assertThat(candidates(shell, "stop", "-c", "dev.2", ""))
                .containsExactlyInAnyOrder("etcd1", "etcd2", "other.x", "leader", "follower");
        assertThat(candidates(shell, "stop", "--cluster", "dev.2", "o")).containsExactly("other.x");
        assertThat(candidates(shell, "stop", "-c", "nosuch", "")).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "BASH")
    void recognizesClusterOptionWithEqualsSign(Completion.Shell shell) throws Exception {
        assertThat(candidates(shell, "stop", "--cluster=dev.2", "o")).containsExactly("other.x");
        assertThat(candidates(shell, "up", "--cluster=de"))
                .allMatch(word -> word.matches("(--cluster=)?de(fault|mo|v\\.2)"))
                .hasSize(3);
    }

    @ParameterizedTest
    @EnumSource(names = "BASH")
    void handlesEqualsSignAsSeparateWordInBash(Completion.Shell shell) throws Exception {
        assertThat(candidates(shell, "stop", "--cluster", "=", "dev.2", "o")).containsExactly("other.x");
        assertThat(candidates(shell, "up", "--cluster", "=")).contains("demo");
    }

    @ParameterizedTest
    @EnumSource
    void completesEnumValues(Completion.Shell shell) throws Exception {
        assertThat(candidates(shell, "eject", "--format", "p")).containsExactlyInAnyOrder("powershell", "procfile");
        assertThat(candidates(shell, "env", "-s", "f")).containsExactly("fish");
        assertThat(candidates(shell, "completion", "z")).containsExactly("zsh");
    }

    @ParameterizedTest
    @EnumSource
    void completesFileNamesOnlyWhereAccepted(Completion.Shell shell) throws Exception {
        assertThat(candidates(shell, "up", "-m", "")).isEmpty();
        assertThat(candidates(shell, "ls", "")).isEmpty();
        assertThat(candidates(shell, "down", "etcf")).isEmpty();
        String file = shell == Completion.Shell.FISH ? "etcfile" : "FILES";
        assertThat(candidates(shell, "node", "--config-file", "etcf")).containsExactly(file);
        assertThat(candidates(shell, "etcdctl", "--cacert", "etcf")).containsExactly(file);
        assertThat(candidates(shell, "run", "etcf")).containsExactly(file);
        assertThat(candidates(shell, "ctl", "--ca-file", "etcf")).containsExactly(file);
    }

    @ParameterizedTest
    @ValueSource(strings = {"compinit -u -D; source \"$SCRIPT\"", "fpath=(\"$HOME\"/functions $fpath); compinit -u -D"})
    void zshScriptWorksSourcedOrAutoloaded(String setUp) throws Exception {
        Path functions = Files.createDirectories(home.resolve("functions"));
        Files.writeString(functions.resolve("_e3fx"), CompletionScripts.of(Completion.Shell.ZSH));
        Process zsh = start(
                Completion.Shell.ZSH, List.of(ExternalProgram.ZSH.path(), "-fc", ZSH_AT_A_TERMINAL, "zsh", setUp));
        try {
            assertThat(zsh.waitFor(20, TimeUnit.SECONDS)).isTrue();
            assertThat(zsh.exitValue()).isZero();
        } finally {
            zsh.descendants().forEach(ProcessHandle::destroyForcibly);
            zsh.destroyForcibly();
        }
    }

    /** Returns the shell's completions for the last word of the command line {@code e3fx WORDS}. */
    private List<String> candidates(Completion.Shell shell, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                switch (shell) {
                    case BASH -> List.of(ExternalProgram.BASH.path(), "-c", DRIVERS.get(shell), "bash");
                    case ZSH -> List.of(ExternalProgram.ZSH.path(), "-fc", DRIVERS.get(shell), "zsh");
                    case FISH -> List.of(ExternalProgram.FISH.path(), "--no-config", "-c", DRIVERS.get(shell));
                });
        command.add("e3fx");
        command.addAll(Arrays.asList(words));
        Process process = start(shell, command);
        process.getOutputStream().close();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return printed.lines().filter(line -> !line.isEmpty()).collect(Collectors.toList());
    }

    private Process start(Completion.Shell shell, List<String> command) throws IOException {
        Path script = home.resolve("script");
        Files.writeString(script, CompletionScripts.of(shell));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().put("SCRIPT", script.toString());
        builder.environment().put("E3FX_HOME", home.toString());
        builder.environment().put("HOME", home.toString());
        builder.environment().put("LC_ALL", "C.UTF-8");
        builder.environment().remove("E3FX_CLUSTER");
        return builder.start();
    }
}
