package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.Health;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A cluster whose member processes can be added, removed and moved to other ports. Closing the cluster stops them. */
public final class ChangingCluster implements AutoCloseable {
    private static final Pattern ID = Pattern.compile("\"id\":\"([0-9a-f]+)\"");

    private final Path folder;
    private final NodeRuntime runtime;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ConcurrentHashMap<String, ClusterNode> nodes = new ConcurrentHashMap<>();

    public static final class ClusterNode {
        private final String name;
        private volatile int clientPort;
        private volatile int peerPort;
        private volatile String id = "";
        private volatile Optional<Process> process = Optional.empty();

        private ClusterNode(String name, int clientPort, int peerPort) {
            this.name = name;
            this.clientPort = clientPort;
            this.peerPort = peerPort;
        }

        public String name() {
            return name;
        }

        public String id() {
            return id;
        }

        String peerUrl() {
            return "http://127.0.0.1:" + peerPort;
        }

        /** Assigns a new client port, which takes effect at the next start. */
        void changeClientPort() throws IOException {
            clientPort = ClusterFixture.freePorts(1).getFirst();
        }

        public String clientUrl() {
            return "http://127.0.0.1:" + clientPort;
        }

        public Endpoint endpoint() {
            return Endpoint.parse(clientUrl());
        }

        public boolean isAlive() {
            return process.filter(Process::isAlive).isPresent();
        }

        public Process process() {
            return process.orElseThrow();
        }
    }

    record Response(int status, String body) {}

    public ChangingCluster(Path folder) throws Exception {
        this.folder = folder;
        this.runtime = NodeRuntime.find();
        Files.createDirectories(folder);
    }

    /** Creates a member with free ports, without starting it. */
    public ClusterNode build(String name) throws IOException {
        List<Integer> ports = ClusterFixture.freePorts(2);
        ClusterNode node = new ClusterNode(name, ports.get(0), ports.get(1));
        nodes.put(name, node);
        return node;
    }

    /** Bootstraps the cluster and waits until all members are healthy. */
    public void bootstrap(List<ClusterNode> initialMembers, String... moreFlags) throws Exception {
        for (ClusterNode node : initialMembers) {
            start(node, "new", initialMembers, moreFlags);
        }
        for (ClusterNode node : initialMembers) {
            awaitHealthy(node);
        }
        for (ClusterNode node : initialMembers) {
            node.id = idOf(node);
        }
    }

    private String idOf(ClusterNode node) throws Exception {
        try (V2Client client = new V2Client(List.of(node.endpoint()))) {
            return client.members().value().stream()
                    .filter(member -> member.name().equals(node.name))
                    .map(Member::id)
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Adds a member, retrying until the cluster accepts the change. */
    public void add(ClusterNode through, ClusterNode added) throws Exception {
        ClusterFixture.await(added.name + " is added", ClusterFixture.TIMEOUT, () -> {
            Response response = send(through, "POST", "/v2/members", "{\"peerURLs\":[\"" + added.peerUrl() + "\"]}");
            if (response.status() == 409) {
                // The member already exists, because an earlier attempt was applied although it timed out.
                return findId(through, added);
            }
            Matcher id = ID.matcher(response.body());
            if (response.status() != 201 || !id.find()) {
                assertThat(response.status()).as(response.body()).isEqualTo(500);
                return false;
            }
            added.id = id.group(1);
            return true;
        });
    }

    /** Looks up a member's ID by its peer URL, and returns whether the member is listed. */
    public static boolean findId(ClusterNode through, ClusterNode added) throws Exception {
        try (V2Client client = new V2Client(List.of(through.endpoint()))) {
            Optional<String> id = client.members().value().stream()
                    .filter(member -> member.peerUrls().contains(URI.create(added.peerUrl())))
                    .map(Member::id)
                    .findFirst();
            id.ifPresent(found -> added.id = found);
            return id.isPresent();
        }
    }

    /** Removes a member, retrying until the cluster accepts the change, and waits for its process to exit. */
    public void remove(ClusterNode through, ClusterNode removed) throws Exception {
        requestRemoval(through, removed);
        Process process = removed.process();
        assertThat(process.waitFor(ClusterFixture.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as(removed.name + " ends")
                .isTrue();
        assertThat(process.exitValue()).isZero();
        assertThat(log(removed).strip()).endsWith("the member has been permanently removed from the cluster");
    }

    public void requestRemoval(ClusterNode through, ClusterNode removed) throws Exception {
        ClusterFixture.await(removed.name + " is removed", ClusterFixture.TIMEOUT, () -> {
            Response response = send(through, "DELETE", "/v2/members/" + removed.id, "");
            assertThat(response.status()).as(response.body()).isIn(204, 410, 500);
            return response.status() != 500;
        });
    }

    /** Starts a member. With the state {@code existing} and an empty data directory, it joins the given members. */
    public void start(ClusterNode node, String state, List<ClusterNode> members, String... moreFlags)
            throws IOException {
        String initialCluster = members.stream()
                .map(member -> member.name + "=" + member.peerUrl())
                .collect(Collectors.joining(","));
        List<String> command = new ArrayList<>(runtime.command(
                List.of(),
                List.of(
                        "--name",
                        node.name,
                        "--data-dir",
                        dataDir(node).toString(),
                        "--listen-peer-urls",
                        node.peerUrl(),
                        "--initial-advertise-peer-urls",
                        node.peerUrl(),
                        "--listen-client-urls",
                        node.clientUrl(),
                        "--advertise-client-urls",
                        node.clientUrl(),
                        "--initial-cluster",
                        initialCluster,
                        "--initial-cluster-state",
                        state,
                        "--heartbeat-interval",
                        "50",
                        "--election-timeout",
                        "500",
                        "--exit-on-stdin-close")));
        command.addAll(List.of(moreFlags));
        node.process = Optional.of(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile(node).toFile()))
                .start());
    }

    public void kill(ClusterNode node) throws InterruptedException {
        node.process().destroyForcibly().waitFor();
    }

    /** Stops a member with SIGTERM and waits for it to exit. */
    void stop(ClusterNode node) throws InterruptedException {
        node.process().destroy();
        assertThat(node.process().waitFor(60, TimeUnit.SECONDS)).isTrue();
    }

    /** Registers a new peer port for a member, which takes effect at its next start. */
    void move(ClusterNode through, ClusterNode moved) throws Exception {
        int port = ClusterFixture.freePorts(1).getFirst();
        String body = "{\"peerURLs\":[\"http://127.0.0.1:" + port + "\"]}";
        assertThat(send(through, "PUT", "/v2/members/" + moved.id, body).status())
                .isEqualTo(204);
        moved.peerPort = port;
    }

    public void awaitHealthy(ClusterNode node) throws Exception {
        try (V2Client client = new V2Client(List.of(node.endpoint()))) {
            ClusterFixture.await(node.name + " is healthy", ClusterFixture.TIMEOUT, () -> {
                assertThat(node.isAlive()).as(node.name + " runs: " + log(node)).isTrue();
                return isHealthy(client);
            });
        }
    }

    /** Returns whether the member is healthy. A member that is not listening yet counts as unhealthy. */
    static boolean isHealthy(V2Client client) throws InterruptedException {
        try {
            return client.health().value() == Health.HEALTHY;
        } catch (EtcdException e) {
            return false;
        }
    }

    /** Waits for a leader and returns it. */
    public ClusterNode leader(ClusterNode through) throws Exception {
        try (V2Client client = new V2Client(List.of(through.endpoint()))) {
            List<ClusterNode> found = new ArrayList<>();
            ClusterFixture.await("a leader", ClusterFixture.TIMEOUT, () -> {
                Optional<Member> leader = leaderSeenBy(client);
                nodes.values().stream()
                        .filter(node ->
                                leader.filter(one -> one.id().equals(node.id)).isPresent())
                        .forEach(found::add);
                return !found.isEmpty();
            });
            return found.getFirst();
        }
    }

    private static Optional<Member> leaderSeenBy(V2Client client) throws InterruptedException {
        try {
            return client.leader().value();
        } catch (EtcdException e) {
            return Optional.empty();
        }
    }

    /** Asserts that all members report the same v2 keys and member list. */
    void assertSame(List<ClusterNode> members) throws Exception {
        String tree = "/v2/keys/?recursive=true&sorted=true&quorum=true";
        Response expected = send(members.getFirst(), "GET", tree, "");
        Response names = send(members.getFirst(), "GET", "/v2/members", "");
        for (ClusterNode node : members) {
            assertThat(send(node, "GET", tree, "")).as(node.name).isEqualTo(expected);
            assertThat(send(node, "GET", "/v2/members", "")).as(node.name).isEqualTo(names);
        }
        assertThat(names.body().split("\"id\"", -1)).hasSize(members.size() + 1);
    }

    Response send(ClusterNode to, String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(to.clientUrl() + path))
                .timeout(Duration.ofSeconds(30))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return new Response(response.statusCode(), response.body());
    }

    public Path dataDir(ClusterNode node) {
        return folder.resolve(node.name + ".etcd");
    }

    String log(ClusterNode node) throws IOException {
        return Files.readString(logFile(node));
    }

    private Path logFile(ClusterNode node) {
        return folder.resolve(node.name + ".log");
    }

    @Override
    public void close() {
        List<Process> all =
                nodes.values().stream().flatMap(node -> node.process.stream()).toList();
        all.forEach(Process::destroyForcibly);
        all.forEach(process -> process.onExit().join());
        http.close();
    }
}
