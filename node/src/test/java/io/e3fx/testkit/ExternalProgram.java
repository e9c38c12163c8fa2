package io.e3fx.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.abort;

import io.e3fx.os.OperatingSystem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A program that tests run, but that the README does not require. A test that asks for a missing one is skipped. Only
 * the JDK's tools, {@code sh} and the basic POSIX utilities may be started by name. Thread-safe.
 *
 * @see Needs
 */
public enum ExternalProgram {
    // etcd 3.6 has no v2 API, and its etcdctl cannot restore a snapshot.
    ETCD("etcd", "etcd-server", new Probe("3.4 or 3.5", "Version: 3\\.[45]\\.", "--version")),
    ETCDCTL("etcdctl", "etcd-client", new Probe("3.4 or 3.5", "version: 3\\.[45]\\.", "version")),
    ETCDUTL("etcdutl", "etcd-client", new Probe("3.5", "version: 3\\.5\\.", "version")),
    BASH("bash", "bash"),
    CURL("curl", "curl"),
    DBUS_RUN_SESSION("dbus-run-session", "dbus-daemon"),
    DBUS_SEND("dbus-send", "dbus-bin"),
    FISH("fish", "fish", new Probe("3.3 or newer", "", "--no-config", "--version")),
    GNOME_KEYRING("gnome-keyring-daemon", "gnome-keyring"),
    INITDB("initdb", "postgresql"),
    IP("ip", "iproute2"),
    LOCALEDEF("localedef", "locales"),
    OPENSSL("openssl", "openssl", new Probe("3 or newer", "^OpenSSL [3-9]", "version")),
    PATRONI("patroni", "patroni"),
    PERL("perl", "perl-base"),
    PS("ps", "procps"),
    PYTEST("python3", "python3-etcd3 python3-pytest", Probe.imports("etcd3, pytest")),
    PYTHON_ETCD("python3", "python3-etcd", Probe.imports("etcd")),
    PYTHON_ETCD3("python3", "python3-etcd3", Probe.imports("etcd3")),
    SETPRIV("setpriv", "util-linux"),
    SETXKBMAP("setxkbmap", "x11-xkb-utils"),
    SSH("ssh", "openssh-client"),
    SSH_KEYGEN("ssh-keygen", "openssh-client"),
    SSHD("sshd", "openssh-server"),
    STRACE("strace", "strace"),
    SYSTEMD_ANALYZE("systemd-analyze", "systemd"),
    UNSHARE("unshare", "util-linux"),
    XDOTOOL("xdotool", "xdotool"),
    ZSH("zsh", "zsh");

    private static final Map<ExternalProgram, Optional<Path>> FOUND = new ConcurrentHashMap<>();

    private final String command;
    private final String debianPackages;
    private final Optional<Probe> probe;

    /** A run that succeeds, and prints {@code outputPattern}, only if the program meets the requirement. */
    private record Probe(String requirement, String outputPattern, String... arguments) {

        static Probe imports(String modules) {
            return new Probe("with " + modules, "", "-c", "import " + modules);
        }

        boolean accepts(File program) {
            ProcessBuilder builder = new ProcessBuilder(program.getPath()).redirectErrorStream(true);
            builder.command().addAll(List.of(arguments));
            try {
                Process process = builder.start();
                CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES).execute(process::destroyForcibly);
                process.getOutputStream().close();
                String output = new String(process.getInputStream().readAllBytes(), UTF_8);
                return process.onExit().join().exitValue() == 0
                        && Pattern.compile(outputPattern).matcher(output).find();
            } catch (IOException _) {
                return false;
            }
        }
    }

    ExternalProgram(String command, String debianPackages) {
        this(command, debianPackages, null);
    }

    ExternalProgram(String command, String debianPackages, Probe probe) {
        this.command = command;
        this.debianPackages = debianPackages;
        this.probe = Optional.ofNullable(probe);
    }

    /** Returns the program's absolute path, or skips the test. */
    public String path() {
        return find().map(Path::toString).orElseGet(() -> abort(skipReason()));
    }

    /** Skips the test if the program is missing. */
    public void require() {
        var _ = path();
    }

    public boolean isInstalled() {
        return find().isPresent();
    }

    String skipReason() {
        return skipReason(command + probe.map(one -> " " + one.requirement()).orElse(""), debianPackages);
    }

    /** Returns a reason from which the build's {@code SkippedTests} reads what to install. */
    public static String skipReason(String missing, String debianPackages) {
        return "needs " + missing + " (Debian: " + debianPackages + ")";
    }

    private Optional<Path> find() {
        return FOUND.computeIfAbsent(this, _ -> findOn(System.getenv().getOrDefault("PATH", "")));
    }

    /** Finds the program that a shell would run, because some tests run it through one. */
    Optional<Path> findOn(String searchPath) {
        for (File file : candidates(searchPath)) {
            if (!file.isFile() || !file.canExecute()) {
                continue;
            }
            if (probe.isEmpty() || probe.get().accepts(file)) {
                return Optional.of(file.toPath().toAbsolutePath());
            }
            // A virtual environment often hides the system's Python, which has the distribution's modules.
            if (!command.equals("python3")) {
                break;
            }
        }
        return Optional.empty();
    }

    private List<File> candidates(String searchPath) {
        List<File> files = new ArrayList<>();
        List<File> systemFiles = new ArrayList<>();
        for (String folder : searchPath.split(File.pathSeparator, -1)) {
            files.add(new File(folder, OperatingSystem.current().executable(command)));
            // Only root has sbin on the PATH.
            systemFiles.add(new File(folder.replaceFirst("/bin/?$", "/sbin"), command));
        }
        files.addAll(systemFiles);
        // Debian keeps PostgreSQL's server programs off the PATH.
        File[] versions = this == INITDB ? new File("/usr/lib/postgresql").listFiles() : null;
        if (versions != null) {
            Stream.of(versions)
                    .sorted(Comparator.reverseOrder())
                    .forEach(version -> files.add(new File(version, "bin/initdb")));
        }
        return files;
    }
}
