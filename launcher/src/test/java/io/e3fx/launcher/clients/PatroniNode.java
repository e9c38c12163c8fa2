package io.e3fx.launcher.clients;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A PostgreSQL server and the Patroni process that starts it, promotes it and renews its leader key (Debian: patroni,
 * postgresql). Confined to the test's thread.
 */
final class PatroniNode implements AutoCloseable {
    private static final Duration STOP_DEADLINE = Duration.ofSeconds(30);
    private static final int REPORTED_LOG_LINES = 30;

    private static final Pattern ROLE = Pattern.compile("\"role\": \"(\\w+)\"");
    private static final Pattern TIMELINE = Pattern.compile("\"timeline\": (\\d+)");
    private static final Pattern REPLICA =
            Pattern.compile("\"application_name\": \"([^\"]+)\"[^}]*\"state\": \"streaming\"");

    private final String name;
    private final Path folder;
    private final Path log;
    private final Unprivileged user;
    private final Ports ports;
    private final HttpClient http;
    private Optional<Process> patroni = Optional.empty();

    /** The loopback ports of Patroni's REST API and of PostgreSQL. */
    record Ports(int rest, int postgres) {}

    /**
     * The status that Patroni reports.
     *
     * @param timeline incremented by each promotion
     * @param replicas the nodes that are streaming from this one
     */
    record Status(String role, int timeline, Set<String> replicas) {

        boolean isLeader() {
            return role.equals("master") || role.equals("primary");
        }

        boolean isReplica() {
            return role.equals("replica");
        }
    }

    /**
     * Configures a node without starting it.
     *
     * @param name unique within the Patroni cluster
     * @param folder a directory for this node only, owned by the given user
     * @param section the section of Patroni's configuration: {@code etcd} for the v2 API, {@code etcd3} for the v3 API
     */
    PatroniNode(
            String name,
            Path folder,
            Unprivileged user,
            Ports ports,
            String section,
            List<Endpoint> etcd,
            HttpClient http)
            throws IOException {
        this.name = name;
        this.folder = folder;
        this.log = folder.resolveSibling(name + ".log");
        this.user = user;
        this.ports = ports;
        this.http = http;
        Files.writeString(configuration(), configured(section, etcd));
    }

    String name() {
        return name;
    }

    void start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(user.command(
                        List.of(ExternalProgram.PATRONI.path(), configuration().toString())))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        forgetSettings(builder);
        patroni = Optional.of(builder.start());
    }

    /** Kills Patroni and PostgreSQL to simulate a machine crash. */
    void kill() throws Exception {
        Optional<ProcessHandle> postmaster = postmaster();
        for (Process process : patroni.stream().toList()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            process.waitFor();
        }
        patroni = Optional.empty();
        for (ProcessHandle process : postmaster.stream().toList()) {
            List<ProcessHandle> servers =
                    Stream.concat(Stream.of(process), process.descendants()).toList();
            // Kill only the postmaster; its backends exit when it is gone.
            process.destroyForcibly();
            ClusterFixture.await(
                    "the processes of " + name + " are gone",
                    STOP_DEADLINE,
                    () -> servers.stream().allMatch(PatroniNode::isGone));
        }
    }

    /** Returns Patroni's status, or empty if Patroni is unreachable or PostgreSQL is not running. */
    Optional<Status> status() throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.rest() + "/patroni"))
                .timeout(Duration.ofSeconds(5))
                .build();
        try {
            String response = http.send(request, BodyHandlers.ofString()).body();
            Matcher role = ROLE.matcher(response);
            Matcher timeline = TIMELINE.matcher(response);
            if (!response.contains("\"state\": \"running\"") || !role.find() || !timeline.find()) {
                return Optional.empty();
            }
            Set<String> replicas =
                    REPLICA.matcher(response).results().map(hit -> hit.group(1)).collect(Collectors.toSet());
            return Optional.of(new Status(role.group(1), Integer.parseInt(timeline.group(1)), replicas));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Executes the statement and returns its output.
     *
     * @throws IOException with the server's error message if the statement fails
     */
    String sql(String statement) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        servers().resolve("psql").toString(),
                        "--no-psqlrc",
                        "--quiet",
                        "--tuples-only",
                        "--no-align",
                        "--host=127.0.0.1",
                        "--port=" + ports.postgres(),
                        "--username=postgres",
                        "--command=" + statement,
                        "postgres")
                .redirectErrorStream(true);
        forgetSettings(builder);
        builder.environment().put("PGCONNECT_TIMEOUT", "5");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes()).strip();
        if (process.waitFor() != 0) {
            throw new IOException(name + " refused " + statement + ": " + output);
        }
        return output;
    }

    /** Returns the output of Patroni and PostgreSQL, across all restarts. */
    List<String> log() throws IOException {
        return Files.exists(log) ? Files.readAllLines(log) : List.of();
    }

    /** Returns the end of the log, for assertion messages. */
    String lastLogLines() throws IOException {
        List<String> lines = log();
        return lines.subList(Math.max(0, lines.size() - REPORTED_LOG_LINES), lines.size()).stream()
                .collect(Collectors.joining("\n", "--- last lines of " + name + ":\n", "\n"));
    }

    /** Stops Patroni and PostgreSQL, killing any process that does not exit. */
    @Override
    public void close() {
        try {
            for (Process process : patroni.stream().toList()) {
                process.destroy();
                process.waitFor(STOP_DEADLINE.toSeconds(), TimeUnit.SECONDS);
            }
            kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while ending " + name, e);
        } catch (Exception e) {
            throw new IllegalStateException("could not end " + name, e);
        }
    }

    /** Finds PostgreSQL's main process, which is not a child of Patroni and can outlive it. */
    private Optional<ProcessHandle> postmaster() throws IOException {
        Path pidFile = data().resolve("postmaster.pid");
        if (!Files.exists(pidFile)) {
            return Optional.empty();
        }
        return Files.readAllLines(pidFile).stream()
                .findFirst()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid.strip())))
                .filter(process -> commandLine(process).contains(data().toString()));
    }

    /** Whether the process has exited. A zombie counts as exited. */
    private static boolean isGone(ProcessHandle process) {
        return !process.isAlive() || commandLine(process).isEmpty();
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"));
        } catch (IOException e) {
            return "";
        }
    }

    private static void forgetSettings(ProcessBuilder builder) {
        builder.environment()
                .keySet()
                .removeIf(variable -> variable.startsWith("PG") || variable.startsWith("PATRONI"));
    }

    /** Returns the directory with PostgreSQL's binaries. */
    private static Path servers() throws IOException {
        return Path.of(ExternalProgram.INITDB.path()).toRealPath().getParent();
    }

    private Path data() {
        return folder.resolve("data");
    }

    private Path configuration() {
        return folder.resolveSibling(name + ".yml");
    }

    /**
     * Returns Patroni's configuration, which has the default settings except for shorter timeouts. The TTL is 20 s, the
     * minimum that Patroni accepts.
     */
    private String configured(String section, List<Endpoint> etcd) throws IOException {
        String hosts = etcd.stream()
                .map(endpoint -> '"' + endpoint.uri().getAuthority() + '"')
                .collect(Collectors.joining(", "));
        return """
        scope: pair
        name: %1$s
        restapi: {listen: "127.0.0.1:%2$d", connect_address: "127.0.0.1:%2$d"}
        %8$s: {hosts: [%4$s]}
        bootstrap:
          dcs:
            ttl: 20
            loop_wait: 2
            retry_timeout: 9
            postgresql: {use_pg_rewind: true}
          initdb: [{encoding: UTF8}, data-checksums]
          pg_hba: ["host all all 127.0.0.1/32 trust", "host replication all 127.0.0.1/32 trust"]
        postgresql:
          listen: "127.0.0.1:%3$d"
          connect_address: "127.0.0.1:%3$d"
          data_dir: "%5$s"
          bin_dir: "%6$s"
          pgpass: "%7$s"
          authentication: {superuser: {username: postgres}, replication: {username: replicator}}
          parameters: {unix_socket_directories: "", shared_buffers: 16MB}
        """.formatted(
                name, ports.rest(), ports.postgres(), hosts, data(), servers(), folder.resolve("pgpass"), section);
    }
}
