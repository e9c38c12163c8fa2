package io.e3fx.app.cluster.model;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Real etcd, which etcdctl changes and judges. Authentication stays disabled, and isolating a member pauses it. */
final class EtcdCluster implements JudgedCluster {

    private static final Pattern LEASE = Pattern.compile("TTL\\((\\d+)s\\).*keys\\(\\[(.*)]\\)");
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final class Server {
        final String name = "etcd" + created.size();
        final String clientUrl = "http://127.0.0.1:" + FreePorts.next();
        final String peerUrl = "http://127.0.0.1:" + FreePorts.next();
        Optional<Process> process = Optional.empty();
        String id = "";
        boolean isLearner;
        boolean isPaused;

        Condition condition() {
            if (process.filter(Process::isAlive).isEmpty()) {
                return Condition.KILLED;
            }
            return isPaused ? Condition.PAUSED : Condition.RUNNING;
        }

        void kill() {
            process.ifPresent(running -> running.destroyForcibly().onExit().join());
            isPaused = false;
        }
    }

    private final Path folder;
    private final List<Server> created = new ArrayList<>();
    private final BlockingQueue<Runnable> pulses = new LinkedBlockingQueue<>();
    private final Map<Long, String> leaseIds = new HashMap<>();
    private List<Server> listed = List.of();

    EtcdCluster(Path folder) {
        this.folder = folder;
    }

    void start() throws Exception {
        listed = List.of(create(), create(), create());
        for (Server server : listed) {
            launch(server, "new");
        }
        long startNanos = System.nanoTime();
        while (listed.getFirst().id.isEmpty()) {
            assertThat(Scheduler.SYSTEM.since(startNanos)).isLessThan(PATIENCE);
            listMembers();
        }
    }

    private Server create() {
        created.add(new Server());
        return created.getLast();
    }

    private void launch(Server server, String state) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        ETCD.path(),
                        "--name=" + server.name,
                        "--data-dir=" + folder.resolve(server.name),
                        "--listen-peer-urls=" + server.peerUrl,
                        "--initial-advertise-peer-urls=" + server.peerUrl,
                        "--listen-client-urls=" + server.clientUrl,
                        "--advertise-client-urls=" + server.clientUrl,
                        listed.stream()
                                .map(each -> each.name + "=" + each.peerUrl)
                                .collect(Collectors.joining(",", "--initial-cluster=", "")),
                        "--initial-cluster-state=" + state,
                        "--strict-reconfig-check=false")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(server.name + ".log").toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        server.process = Optional.of(builder.start());
    }

    @Override
    public ConnectionSettings connection() {
        return ConnectionSettings.of(Endpoint.parseList(created.getFirst().clientUrl))
                .with(ApiVersion.V3);
    }

    @Override
    public FxMailbox mailbox() {
        return new FxMailbox(Scheduler.SYSTEM, pulses::add);
    }

    @Override
    public void pass(Duration time) throws InterruptedException {
        long endNanos = System.nanoTime() + time.toNanos();
        do {
            Optional.ofNullable(pulses.poll(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS))
                    .ifPresent(Runnable::run);
        } while (System.nanoTime() - endNanos < 0);
    }

    @Override
    public List<Node> nodes() {
        return listed.stream()
                .map(server -> new Node(server.id, server.isLearner, server.condition()))
                .toList();
    }

    @Override
    public void apply(Step.Kind kind, Node node) throws Exception {
        Server server = listed.stream()
                .filter(each -> each.id.equals(node.id()))
                .findFirst()
                .orElseThrow();
        switch (kind) {
            case KILL -> server.kill();
            case PAUSE, ISOLATE -> setPaused(server, true);
            case HEAL -> {
                if (server.condition() == Condition.PAUSED) {
                    setPaused(server, false);
                } else {
                    launch(server, "existing");
                }
            }
            case LEAD -> atLeader("move-leader " + server.id);
            case ADD_LEARNER -> {
                Server learner = create();
                changeMembers("member add " + learner.name + " --learner --peer-urls=" + learner.peerUrl);
                if (listed.contains(learner)) {
                    launch(learner, "existing");
                }
            }
            case PROMOTE -> changeMembers("member promote " + server.id);
            case REMOVE -> changeMembers("member remove " + server.id);
            default -> throw new IllegalArgumentException(kind.name());
        }
    }

    private static void setPaused(Server server, boolean isPaused) throws Exception {
        String command = "kill -" + (isPaused ? "STOP " : "CONT ")
                + server.process.orElseThrow().pid();
        server.isPaused = new ProcessBuilder("sh", "-c", command).start().waitFor() == 0 && isPaused;
    }

    private void changeMembers(String command) throws Exception {
        atLeader(command);
        listMembers();
    }

    /** Each line has the ID, the state, the name, the peer URL, the client URL and whether the member is a learner. */
    private void listMembers() throws Exception {
        Optional<String> output = atLeader("member list");
        if (output.isEmpty()) {
            return;
        }
        List<Server> found = new ArrayList<>();
        for (Server server : created) {
            Optional<String> line = output.get()
                    .lines()
                    .filter(each -> each.contains(server.peerUrl + ","))
                    .findFirst();
            if (line.isEmpty()) {
                server.kill();
                continue;
            }
            server.id = line.get().split(", ", 2)[0];
            server.isLearner = line.get().endsWith("true");
            found.add(server);
        }
        listed = found;
    }

    @Override
    public void apply(Step step) throws Exception {
        String lease = leaseIds.getOrDefault(step.lease(), "1");
        switch (step.kind()) {
            case GRANT_LEASE ->
                atLeader("lease grant " + step.ttlSeconds())
                        .ifPresent(output -> leaseIds.put(step.lease(), output.split(" ", 3)[1]));
            case REVOKE_LEASE -> atLeader("lease revoke " + lease);
            case ATTACH_KEY -> atLeader("put " + step.key() + " 1 --lease=" + lease);
            case DETACH_KEY -> atLeader("put " + step.key() + " 1");
            case ADD_USER -> atLeader("user add " + step.user() + " --no-password");
            case DELETE_USER -> atLeader("user delete " + step.user());
            case ADD_ROLE -> atLeader("role add " + step.role());
            case DELETE_ROLE -> atLeader("role delete " + step.role());
            case GRANT_ROLE -> atLeader("user grant-role " + step.user() + " " + step.role());
            case REVOKE_ROLE -> atLeader("user revoke-role " + step.user() + " " + step.role());
            case GRANT_PERMISSION ->
                atLeader("role grant-permission " + step.role() + " " + step.access() + " " + step.key());
            case REVOKE_PERMISSION -> atLeader("role revoke-permission " + step.role() + " " + step.key());
            case TOGGLE_AUTH, DELAY_RESPONSES -> {}
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    @Override
    public Optional<String> leader() throws Exception {
        return findLeader().map(fields -> fields.get(1));
    }

    /** Returns the leader's status, whose first fields are its URL and its ID. */
    private Optional<List<String>> findLeader() throws Exception {
        for (Server server : listed) {
            if (server.condition() == Condition.RUNNING) {
                Optional<List<String>> leader = etcdctl(server.clientUrl, "endpoint status")
                        .map(line -> List.of(line.split(", ", -1)))
                        .filter(fields -> fields.get(4).equals("true"));
                if (leader.isPresent()) {
                    return leader;
                }
            }
        }
        return Optional.empty();
    }

    /** Waits a while for a leader, and returns empty if the command has failed. */
    private Optional<String> atLeader(String command) throws Exception {
        long startNanos = System.nanoTime();
        while (Scheduler.SYSTEM.since(startNanos).toSeconds() < 10) {
            Optional<List<String>> leader = findLeader();
            if (leader.isPresent()) {
                return etcdctl(leader.get().getFirst(), command);
            }
            pass(Duration.ofMillis(300));
        }
        return Optional.empty();
    }

    private static Optional<String> etcdctl(String url, String command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(ETCDCTL.path(), "--endpoints=" + url, "--command-timeout=2s");
        builder.command().addAll(List.of(command.split(" ", -1)));
        builder.environment().put("ETCDCTL_API", "3");
        Process process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        return process.waitFor() == 0 ? Optional.of(output) : Optional.empty();
    }

    @Override
    public List<String> data() throws Exception {
        listMembers();
        String url = findLeader().map(List::getFirst).orElse(created.getFirst().clientUrl);
        List<String> lines = new ArrayList<>(List.of("auth false"));
        try {
            for (String id : read(url, "lease list").lines().skip(1).toList()) {
                lines.add(lease(id, read(url, "lease timetolive --keys " + id)));
            }
            for (String user : read(url, "user list").lines().toList()) {
                lines.add("user " + user + " "
                        + words(read(url, "user get " + user).split("Roles:", -1)[1]));
            }
            for (String role : read(url, "role list").lines().toList()) {
                lines.add("role " + role + " " + permissions(read(url, "role get " + role)));
            }
        } catch (IOException failure) {
            return List.of(failure.toString());
        }
        return lines;
    }

    private static String read(String url, String command) throws Exception {
        return etcdctl(url, command).orElseThrow(() -> new IOException("etcdctl " + command + " has failed"));
    }

    private static String lease(String id, String output) throws IOException {
        Matcher found = LEASE.matcher(output);
        if (!found.find()) {
            throw new IOException(output);
        }
        return "lease " + id.replaceFirst("^0+", "") + " " + found.group(1) + " s " + words(found.group(2));
    }

    private static List<String> permissions(String output) {
        String[] parts = output.split("KV (Read|Write):", -1);
        Map<String, String> access = new TreeMap<>();
        words(parts[1]).forEach(key -> access.put(key, "READ"));
        words(parts[2]).forEach(key -> access.merge(key, "WRITE", String::concat));
        return access.entrySet().stream()
                .map(each -> each.getKey() + ":" + each.getValue())
                .sorted()
                .toList();
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("\\s+", -1))
                .filter(word -> !word.isEmpty())
                .sorted()
                .toList();
    }

    @Override
    public Duration patience() {
        return PATIENCE;
    }

    @Override
    public void close() {
        created.forEach(Server::kill);
    }
}
