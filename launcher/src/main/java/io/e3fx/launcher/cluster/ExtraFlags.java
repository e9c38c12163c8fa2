package io.e3fx.launcher.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;

/** The rules for the etcd flags that a user adds to every member of a local cluster. */
public final class ExtraFlags {

    /**
     * Matches {@code --name} or {@code --name=value}. The value must be in the same argument, so that the launcher need
     * not know which flags take a value.
     */
    private static final Pattern SYNTAX = Pattern.compile("--?[a-z][a-z0-9-]*(=\\P{Cntrl}*)?");

    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(60);

    private record Owned(String namePattern, String reason) {}

    private static final List<Owned> OWNED = List.of(
            new Owned(
                    "name|(data|wal)-dir|(listen|advertise|initial-advertise)-.*urls",
                    "each member needs its own value"),
            new Owned(
                    "initial-cluster(-state|-token)?|force-new-cluster|moved-peer-urls", "e3fx manages the membership"),
            new Owned("initial-snapshot", "use 'e3fx up --from'"),
            new Owned("initial-(revision|v2-index)", "e3fx sets it at a reset"),
            new Owned("host-whitelist", "use 'e3fx up --host-whitelist'"),
            new Owned(
                    ".*((cert|key|ca|crl)-file|cert-auth|cert-allowed-.*|auto-tls)",
                    "'e3fx up --tls' manages the certificates"),
            new Owned(
                    "config-file|log-outputs?|exit-on-stdin-close|(stay|setup)-file|fault-injection|local-cluster|version|help|h",
                    "e3fx manages the member processes"));

    /**
     * Flags that enable HTTPS while the user's flags are validated. Without an HTTPS URL, the member would not check
     * the user's TLS flags. Validation opens no port and writes no file.
     */
    private static final List<String> WITH_TLS = List.of(
            "--auto-tls",
            "--listen-client-urls=https://localhost:2379",
            "--advertise-client-urls=https://localhost:2379");

    private ExtraFlags() {}

    /** Returns a flag without its dashes and value. */
    static String name(String flag) {
        return flag.replaceFirst("^--?", "").split("=", 2)[0];
    }

    /**
     * Applies changes to the stored flags. An added flag replaces those of the same name.
     *
     * @throws ClusterException if a removed flag is not stored
     */
    public static List<String> change(List<String> stored, List<String> added, List<String> removed)
            throws ClusterException {
        List<String> flags = new ArrayList<>(stored);
        for (String name : removed.stream().map(ExtraFlags::name).distinct().toList()) {
            if (!flags.removeIf(flag -> name(flag).equals(name))) {
                throw new ClusterException("--" + name + " is not a member flag of this cluster, which has "
                        + (stored.isEmpty() ? "none" : String.join(" ", stored)));
            }
        }
        added.forEach(newer -> flags.removeIf(flag -> name(flag).equals(name(newer))));
        flags.addAll(added);
        return flags;
    }

    /**
     * Validates the flags with the member's own parser, in a short-lived process. Call this before storing or deleting
     * anything.
     *
     * @return the member's warnings about flags without effect
     * @throws ClusterException if a flag is reserved for the launcher, or a member would reject it or ignore its value
     *     as invalid
     */
    public static List<String> check(List<String> flags) throws ClusterException, InterruptedException {
        for (String flag : flags) {
            requireAllowed(flag);
        }
        if (flags.isEmpty()) {
            return List.of();
        }
        List<String> arguments = new ArrayList<>(WITH_TLS);
        arguments.addAll(flags);
        List<String> command =
                NodeRuntime.find().command(List.of("-De3fx.checkFlags=true", "-Xlog:disable"), arguments);
        try {
            Process process =
                    ChildJvm.processBuilder(command).redirectErrorStream(true).start();
            String output = awaitOutput(process, CHECK_TIMEOUT);
            List<String> errors = output.lines()
                    .filter(line -> !line.contains(" has no effect"))
                    .toList();
            if (process.exitValue() != 0 || !errors.isEmpty()) {
                throw new ClusterException(
                        "invalid member flags: " + String.join(" ", errors).replace(" is ignored", ""));
            }
            return output.lines().toList();
        } catch (IOException e) {
            throw new ClusterException("cannot check the member flags: " + ClusterException.reason(e), e);
        }
    }

    /** Returns a member's description of all its flags, from a short-lived process. */
    public static String help() throws ClusterException, IOException, InterruptedException {
        List<String> command = NodeRuntime.find().command(List.of("-Xlog:disable"), List.of("--help"));
        return awaitOutput(
                ChildJvm.processBuilder(command).redirectErrorStream(true).start(), CHECK_TIMEOUT);
    }

    /** Returns the output of a process once it exits. Kills the process on a timeout or an interrupt. */
    static String awaitOutput(Process process, Duration timeout) throws IOException, InterruptedException {
        FutureTask<byte[]> output = new FutureTask<>(process.getInputStream()::readAllBytes);
        Thread.ofPlatform().name("flag-check").daemon().start(output);
        try {
            if (!process.waitFor(timeout)) {
                throw new IOException("timed out after " + timeout.toSeconds() + " s");
            }
            return new String(output.get(), UTF_8).strip();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } finally {
            process.destroyForcibly();
        }
    }

    private static void requireAllowed(String flag) throws ClusterException {
        // A flag that was pasted from etcd's command line may have its value after a space.
        String firstWord = name(flag).split("\\s", 2)[0];
        if (firstWord.matches("(listen|advertise)-client-urls")) {
            throw new ClusterException(ClusterRejection.of(ClusterRejection.Reason.LISTEN_FLAG, firstWord));
        }
        if (!SYNTAX.matcher(flag).matches()) {
            throw new ClusterException(
                    "'" + flag + "' is not a member flag: write --NAME=VALUE, such as --max-txn-ops=16");
        }
        if (flag.matches("--?enable-v2=(0|f|F|false|False|FALSE)")) {
            throw new ClusterException(flag + " cannot be a member flag: e3fx manages the members through the v2 API");
        }
        for (Owned owned : OWNED) {
            if (name(flag).matches(owned.namePattern())) {
                throw new ClusterException("--" + name(flag) + " cannot be a member flag: " + owned.reason());
            }
        }
    }
}
