package io.e3fx.launcher.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.AuthenticateResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.SnapshotResponse;
import io.e3fx.messages.StatusResponse;
import io.e3fx.testkit.ExternalProgram;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Real etcd, with a raw gRPC client that sends every request as it is, and only once. */
final class EtcdUnderTest implements AutoCloseable {
    static final String ROOT = "root";
    static final String ANONYMOUS = "";
    static final int QUOTA_BYTES = 1 << 20;

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final MethodDescriptor.Marshaller<ByteString> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(ByteString message) {
            return message.newInput();
        }

        @Override
        public ByteString parse(InputStream in) {
            try {
                return ByteString.readFrom(in);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    private final Path folder;
    private final RealEtcdCluster cluster;
    private final Map<Integer, ManagedChannel> running = new TreeMap<>();
    private final Map<String, String> tokens = new HashMap<>();
    private final Map<String, String> passwords = new HashMap<>();
    private int member;

    EtcdUnderTest(Path folder, int members, String... flags) throws IOException {
        this.folder = folder;
        cluster = new RealEtcdCluster(folder, members);
        for (int i = 0; i < members; i++) {
            cluster.command(i).add("--bcrypt-cost=4");
            cluster.command(i).add("--quota-backend-bytes=" + QUOTA_BYTES);
            cluster.command(i).add("--heartbeat-interval=" + (members == 1 ? 10 : 50));
            cluster.command(i).add("--election-timeout=" + (members == 1 ? 50 : 500));
            cluster.command(i).addAll(List.of(flags));
        }
    }

    /** Sets the token from which a new cluster of one member derives its IDs. */
    void setClusterToken(String token) {
        cluster.command(0).add("--initial-cluster-token=" + token);
    }

    Path directory(int index) {
        return cluster.dataDirectory(index);
    }

    /** Starts the members, waits until they have caught up, and selects the last. */
    void start(int... members) throws Exception {
        for (int index : members) {
            cluster.startMember(index);
        }
        tokens.clear();
        for (int index : members) {
            member = index;
            ClusterFixture.await("etcd listens", ClusterFixture.TIMEOUT, () -> connect(index));
            read("KV/Range", RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")));
        }
    }

    /** Opens a new channel each time, because a failed one backs off for a second. */
    private boolean connect(int index) {
        ManagedChannel channel = ManagedChannelBuilder.forAddress(
                        "127.0.0.1", cluster.endpoints().get(index).port())
                .usePlaintext()
                .directExecutor()
                .disableRetry()
                .build();
        Optional.ofNullable(running.put(index, channel)).ifPresent(ManagedChannel::shutdownNow);
        try {
            call("Cluster/MemberList", Empty.newBuilder(), "", ClusterFixture.TIMEOUT);
            return true;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() != Status.Code.UNAVAILABLE;
        }
    }

    /** Runs the first member on files that make it exit. */
    void failToStart() throws Exception {
        Process process = new ProcessBuilder(cluster.command(0))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(process.waitFor(ClusterFixture.TIMEOUT))
                    .as("etcd has exited")
                    .isTrue();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** Sends SIGKILL. */
    void kill(int... members) {
        for (int index : members) {
            cluster.kill(index);
            running.remove(index).shutdownNow();
        }
    }

    /** Selects the member that receives the requests. */
    void select(int index) {
        member = index;
    }

    /** Returns the selected member's status. */
    StatusResponse status() throws Exception {
        return StatusResponse.parseFrom(read("Maintenance/Status", Empty.newBuilder()));
    }

    /** Selects the leader, and returns its index. */
    int selectLeader() throws Exception {
        List<Integer> members = List.copyOf(running.keySet());
        ClusterFixture.await("there is a leader", ClusterFixture.TIMEOUT, () -> {
            member = members.get((members.indexOf(member) + 1) % members.size());
            StatusResponse status = status();
            return status.getLeader() == status.getHeader().getMemberId();
        });
        return member;
    }

    void setPassword(String user, String password) {
        passwords.put(user, password);
    }

    /** Returns whether the request has succeeded. A user who cannot log in sends it anonymously. */
    boolean send(String user, String method, Message.Builder request) {
        return send(user, method, request, ClusterFixture.TIMEOUT);
    }

    boolean send(String user, String method, Message.Builder request, Duration timeout) {
        try {
            callAs(user, method, request, timeout);
            return true;
        } catch (StatusRuntimeException _) {
            return false;
        }
    }

    /** Repeats a request as root until it succeeds. */
    ByteString read(String method, Message.Builder request) throws Exception {
        List<ByteString> response = new ArrayList<>();
        List<StatusRuntimeException> failures = new ArrayList<>();
        try {
            ClusterFixture.await(method + " succeeds", ClusterFixture.TIMEOUT, () -> {
                try {
                    return response.add(callAs(ROOT, method, request, Duration.ofSeconds(10)));
                } catch (StatusRuntimeException e) {
                    failures.add(e);
                    return false;
                }
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage(), failures.getLast());
        }
        return response.getFirst();
    }

    /** Makes the next requests log in again, as they must after auth was enabled or disabled. */
    void forgetTokens() {
        tokens.clear();
    }

    private ByteString callAs(String user, String method, Message.Builder request, Duration timeout) {
        try {
            return call(method, request, token(user), timeout);
        } catch (StatusRuntimeException e) {
            if (!String.valueOf(e.getMessage()).matches(".*(invalid auth token|user name is empty).*")) {
                throw e;
            }
            tokens.remove(user);
            return call(method, request, token(user), timeout);
        }
    }

    /** Returns no text if the user cannot log in. */
    String token(String user) {
        return !passwords.containsKey(user)
                ? ""
                : tokens.computeIfAbsent(user, _ -> {
                    var login = AuthenticateRequest.newBuilder().setName(user).setPassword(passwords.get(user));
                    try {
                        return AuthenticateResponse.parseFrom(
                                        call("Auth/Authenticate", login, "", ClusterFixture.TIMEOUT))
                                .getToken();
                    } catch (StatusRuntimeException | IOException _) {
                        return "";
                    }
                });
    }

    private ByteString call(String method, Message.Builder request, String token, Duration timeout) {
        Metadata metadata = new Metadata();
        if (!token.isEmpty()) {
            metadata.put(TOKEN, token);
        }
        var descriptor = MethodDescriptor.newBuilder(BYTES, BYTES)
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName("etcdserverpb." + method)
                .build();
        List<ByteString> responses = new ArrayList<>();
        ClientCalls.blockingServerStreamingCall(
                        ClientInterceptors.intercept(
                                running.get(member), MetadataUtils.newAttachHeadersInterceptor(metadata)),
                        descriptor,
                        CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS),
                        request.build().toByteString())
                .forEachRemaining(response -> responses.add(method.endsWith("/Snapshot") ? blob(response) : response));
        return ByteString.copyFrom(responses);
    }

    private static ByteString blob(ByteString response) {
        try {
            return SnapshotResponse.parseFrom(response).getBlob();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path saveSnapshot(String name) throws Exception {
        return Files.write(
                folder.resolve(name),
                read("Maintenance/Snapshot", Empty.newBuilder()).toByteArray());
    }

    /** Moves the killed first member's directory away, so that it starts a new cluster. */
    void discardDirectory() throws IOException {
        Files.move(directory(0), Files.createTempDirectory(folder, "former").resolve("data"));
    }

    /** Replaces the killed cluster by one member, which is restored from the snapshot by etcd's own tool. */
    void restore(Path snapshot) throws Exception {
        restoreWithoutStart(snapshot);
        start(0);
    }

    void restoreWithoutStart(Path snapshot) throws Exception {
        discardDirectory();
        List<String> command =
                new ArrayList<>(List.of(ExternalProgram.ETCDCTL.path(), "snapshot", "restore", snapshot.toString()));
        command.addAll(cluster.bootstrapFlags(0, cluster.peerPorts().subList(0, 1)));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        Process restore = builder.start();
        String output = new String(restore.getInputStream().readAllBytes(), UTF_8);
        assertThat(restore.waitFor()).as(output).isZero();
    }

    @Override
    public void close() {
        running.values().forEach(ManagedChannel::shutdownNow);
        cluster.close();
    }
}
