package io.e3fx.launcher.etcdctl;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A cluster of one or three members. Clients reach each member through a {@code Relay}, which lets a test see when a
 * watch has begun. Test scripts can use these variables:
 * <ul>
 * <li>{@code ENDPOINT}, {@code ADDRESS} (host and port), {@code PEER} and {@code ID}: the first member; the suffixes 2
 *     and 3 select the others
 * <li>{@code ADDED}: the ID of the most recently added member
 * <li>{@code LEASE}: the ID of the most recently granted lease
 * <li>{@code NOBODY}: an unreachable endpoint
 * </ul>
 */
final class Server implements AutoCloseable {

    enum Security {
        PLAIN("http"),
        /** TLS with client certificates. */
        TLS("https");

        private final String scheme;

        Security(String scheme) {
            this.scheme = scheme;
        }
    }

    private static final List<String> SUFFIXES = List.of("", "2", "3");

    private static final Pattern GRANTED = Pattern.compile("lease ([0-9a-f]{16}) granted");

    private record Running(Process process, Relay relay) {}

    private final String program;
    private final SequencedMap<String, Running> members = new LinkedHashMap<>();
    private final Map<String, String> names = new LinkedHashMap<>();
    private final V2Client client;
    private final Map<String, String> environment = new HashMap<>();

    private Server(List<String> program, Path folder, int size, Security security) throws IOException {
        this.program = program.getFirst();
        List<Integer> free = ClusterFixture.freePorts(2 * size + 1);
        List<Integer> clientPorts = free.subList(0, size);
        for (int i = 0; i < size; i++) {
            names.put("PEER" + SUFFIXES.get(i), "http://127.0.0.1:" + free.get(size + i));
        }
        names.put("NOBODY", "127.0.0.1:" + free.getLast());
        String initialCluster = SUFFIXES.subList(0, size).stream()
                .map(suffix -> "member" + suffix + "=" + names.get("PEER" + suffix))
                .collect(Collectors.joining(","));
        for (int i = 0; i < size; i++) {
            String suffix = SUFFIXES.get(i);
            Relay relay = new Relay(clientPorts.get(i));
            names.put("ENDPOINT" + suffix, security.scheme + "://127.0.0.1:" + relay.port());
            names.put("ADDRESS" + suffix, "127.0.0.1:" + relay.port());
            Process process = start(
                    program,
                    folder.resolve("member" + suffix),
                    flags(
                            security,
                            "--name=member" + suffix,
                            "--listen-client-urls=" + security.scheme + "://127.0.0.1:" + clientPorts.get(i),
                            "--advertise-client-urls=" + names.get("ENDPOINT" + suffix),
                            "--listen-peer-urls=" + names.get("PEER" + suffix),
                            "--initial-advertise-peer-urls=" + names.get("PEER" + suffix),
                            "--initial-cluster=" + initialCluster));
            members.put(suffix, new Running(process, relay));
        }
        environment.put("ETCDCTL_ENDPOINTS", endpoints());
        ClientOptions options = ClientOptions.defaults();
        if (security == Security.TLS) {
            names.put("CA", certificate("ca"));
            names.put("CERT", certificate("client-rsa"));
            names.put("KEY", certificate("client-rsa-key"));
            environment.put("ETCDCTL_CA_FILE", certificate("ca"));
            environment.put("ETCDCTL_CERT_FILE", certificate("client-ec"));
            environment.put("ETCDCTL_KEY_FILE", certificate("client-ec-key"));
            options = options.withTls(new TlsFiles(
                            Optional.of(Path.of(certificate("ca"))),
                            Optional.of(Path.of(certificate("client-ec"))),
                            Optional.of(Path.of(certificate("client-ec-key"))))
                    .context());
        }
        client = new V2Client(Endpoint.parseList(endpoints()), options);
    }

    /** Starts an etcd cluster and waits until it is ready. */
    static Server etcd(Path folder, int size, Security security) throws Exception {
        return ready(new Server(List.of(ExternalProgram.ETCD.path(), "--enable-v2=true"), folder, size, security));
    }

    /** Starts an e3fx cluster and waits until it is ready. */
    static Server e3fx(Path folder, int size, Security security) throws Exception {
        return ready(new Server(NodeRuntime.find().command(List.of(), List.of()), folder, size, security));
    }

    /** Returns the environment variables that etcdctl needs to connect and authenticate. */
    Map<String, String> environment() {
        return environment;
    }

    private String endpoints() {
        return names.entrySet().stream()
                .filter(name -> name.getKey().startsWith("ENDPOINT"))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining(","));
    }

    /** Returns the values of the script variables for this cluster. */
    Map<String, String> names() {
        return names;
    }

    /** Waits until all running members agree on the member list, and records the ID of any added member. */
    void settle() throws Exception {
        ClusterFixture.await("the same members everywhere", ClusterFixture.TIMEOUT, this::isSettled);
    }

    /** Records the ID of a granted lease, if the output contains one. */
    void learnLease(String output) {
        Matcher granted = GRANTED.matcher(output);
        if (granted.lookingAt()) {
            names.put("LEASE", granted.group(1));
        }
    }

    void forgetWatches() throws Exception {
        for (Running member : members.values()) {
            member.relay().forgetWatches();
        }
    }

    /** Whether a watch has begun on a connection made since {@link #forgetWatches}. */
    boolean hasWatch() {
        return members.values().stream().anyMatch(member -> member.relay().hasWatch());
    }

    /** The index of the last change. */
    long etcdIndex() throws EtcdException, InterruptedException {
        return client.exists(KeyRange.ALL).etcdIndex().orElseThrow();
    }

    /** Kills member {@code 2} or {@code 3}. */
    void kill(String suffix) throws Exception {
        Running member = members.get(suffix);
        if (member == null) {
            throw new IllegalArgumentException("no member " + suffix);
        }
        member.process().destroyForcibly().waitFor();
        member.relay().close();
    }

    /** Waits until each running member reports a running leader, or no leader if {@code isPresent} is false. */
    void awaitLeader(boolean isPresent) throws Exception {
        for (V2Client member : membersUp()) {
            ClusterFixture.await(
                    isPresent ? "a leader" : "no leader",
                    ClusterFixture.TIMEOUT,
                    () -> member.leader()
                            .value()
                            .map(leader -> isPresent && isUp(leader))
                            .orElse(!isPresent));
        }
    }

    private boolean isUp(Member member) {
        return members.get(member.name().replace("member", "")).process().isAlive();
    }

    private boolean isSettled() throws EtcdException, InterruptedException {
        List<Member> known = client.members().value();
        for (V2Client member : membersUp()) {
            if (!member.members().value().equals(known)) {
                return false;
            }
        }
        known.stream().filter(Member::isUnstarted).findFirst().ifPresent(member -> names.put("ADDED", member.id()));
        return true;
    }

    private List<V2Client> membersUp() {
        List<V2Client> up = new ArrayList<>();
        members.forEach((suffix, member) -> {
            if (member.process().isAlive()) {
                up.add(client.via(Endpoint.parse(names.getOrDefault("ENDPOINT" + suffix, ""))));
            }
        });
        return up;
    }

    /**
     * Waits until each member accepts membership changes. A member rejects them until it has been connected to its
     * peers for 5 s.
     */
    void awaitChangesAccepted() throws Exception {
        for (V2Client member : membersUp()) {
            List<URI> spare = List.of(URI.create("http://127.0.0.1:" + FreePorts.next()));
            ClusterFixture.await(
                    "membership changes are accepted", ClusterFixture.TIMEOUT, () -> isChangeAccepted(member, spare));
            settle();
        }
    }

    private static boolean isChangeAccepted(V2Client member, List<URI> spare) throws InterruptedException {
        try {
            String added = member.membership().add(spare).value().id();
            member.membership().remove(added);
            return true;
        } catch (EtcdException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
        for (Running member : members.values()) {
            member.process().destroyForcibly();
            member.relay().close();
        }
    }

    @Override
    public String toString() {
        return program;
    }

    private static Server ready(Server server) throws Exception {
        try {
            ClusterFixture.await(server + " is ready", ClusterFixture.TIMEOUT, server::isReady);
            return server;
        } catch (Exception | AssertionError e) {
            server.close();
            throw e;
        }
    }

    /**
     * Returns whether bootstrap is complete: there is a leader, all members have published their names, and the cluster
     * version is set.
     */
    private boolean isReady() throws InterruptedException {
        try {
            Collection<Member> known = client.members().value();
            for (Member member : known) {
                String suffix = member.name().replace("member", "");
                names.put("ID" + suffix, member.id());
            }
            return known.stream().noneMatch(Member::isUnstarted)
                    && client.leader().value().isPresent()
                    && !client.version().value().cluster().equals("not_decided");
        } catch (EtcdException e) {
            if (members.values().stream().anyMatch(member -> !member.process().isAlive())) {
                throw new AssertionError("a member has ended: see its log", e);
            }
            return false;
        }
    }

    private static List<String> flags(Security security, String... flags) {
        List<String> all = new ArrayList<>(List.of(flags));
        if (security == Security.TLS) {
            all.add("--cert-file=" + certificate("server"));
            all.add("--key-file=" + certificate("server-key"));
            all.add("--trusted-ca-file=" + certificate("ca"));
            all.add("--client-cert-auth");
        }
        return all;
    }

    private static String certificate(String name) {
        return Path.of("client/src/test/resources/tls", name + ".pem")
                .toAbsolutePath()
                .toString();
    }

    private static Process start(List<String> program, Path folder, List<String> flags) throws IOException {
        Files.createDirectories(folder);
        List<String> command = new ArrayList<>(program);
        command.add("--data-dir=" + folder.resolve("data"));
        command.addAll(flags);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
        return builder.start();
    }
}
