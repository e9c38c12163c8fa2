package io.e3fx.app.session;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.app.Etcdctl;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.Reconnector;
import io.e3fx.client.Retries;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cli.etcdctl.LocalChecks;
import io.e3fx.launcher.cli.etcdctl.v3.CtlV3;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.FailedCalls;
import io.e3fx.testkit.FreePorts;
import io.e3fx.testkit.Needs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A tab and the long-running commands on three members of real etcd, whose tokens expire after two seconds. */
@Tag("long")
@Needs({ETCD, ETCDCTL})
@Timeout(300)
class LongRunningIT {
    private static final Credentials ROOT = new Credentials("root", "pw");

    private final List<String> urls = freeUrls();
    private final List<String> peers = freeUrls();
    private final List<Endpoint> endpoints = Endpoint.parseList(String.join(",", urls));
    private final Map<Integer, Process> members = new HashMap<>();
    private final List<Thread> commands = new ArrayList<>();
    private final List<String> written = new ArrayList<>();
    private final List<String> shown = new CopyOnWriteArrayList<>();
    private volatile boolean isLive;

    @TempDir
    Path folder;

    @AfterEach
    void stop() throws InterruptedException {
        commands.forEach(Thread::interrupt);
        try {
            for (Thread command : commands) {
                command.join();
            }
        } finally {
            members.values().forEach(member -> member.destroyForcibly().onExit().join());
        }
    }

    @Test
    void tabWatchAndLockContinueDuringARollingRestart() throws Exception {
        for (int i = 0; i < urls.size(); i++) {
            start(i);
        }
        for (String line : List.of("user add root:pw", "role add root", "user grant-role root root", "auth enable")) {
            Etcdctl.run(List.of((line + " --endpoints=" + urls.getFirst()).split(" ")));
        }
        var settings = new ConnectionSettings(endpoints, Optional.of(ROOT), Optional.empty(), AddressMap.NONE);
        try (V3Client client = new V3Client(endpoints, ClientOptions.defaults().withCredentials(ROOT));
                Session tab = new Session(
                        settings.with(ApiVersion.V3),
                        this::update,
                        _ -> {},
                        _ -> {},
                        _ -> {},
                        new PasswordGuard.Sightings())) {
            for (Endpoint member : endpoints) {
                retry(client.via(member)::confirm);
            }
            tab.start();
            Supplier<String> watch = run("watch --prefix --rev=1 key");
            Supplier<String> holder = run("lock job --ttl=30");
            await(() -> isLive && holder.get().startsWith("job/"));
            Supplier<String> waiter = run("lock job --ttl=30");
            long lease = retry(() -> client.leases().grant(Duration.ofSeconds(30)));
            Supplier<String> renewals = run("lease keep-alive " + Long.toHexString(lease));
            await(() -> renewals.get().contains("keepalived"));
            awaitTokenExpiry();
            FailedCalls.assertNone(endpoints);

            for (int i = 0; i < urls.size(); i++) {
                members.get(i).destroyForcibly().waitFor();
                putTwoKeys(client);
                start(i);
                retry(client.via(endpoints.get(i))::confirm);
                putTwoKeys(client);
                await(() -> watch.get().contains(written.getLast()) && shown.contains(written.getLast()));
            }
            await(() -> renewals.get().lines().count() > 1);

            assertThat(watch.get().lines().filter(line -> line.startsWith("key")))
                    .isEqualTo(written);
            assertThat(shown.stream().filter(key -> key.startsWith("key"))).isEqualTo(written);
            assertThat(waiter.get()).isEmpty();
            Thread holding = commands.remove(1);
            holding.interrupt();
            holding.join();
            assertThat(holder.get()).doesNotContain("Error");
            await(() -> waiter.get().startsWith("job/"));
        }
    }

    private void update(WatchUpdate update) {
        isLive |= update instanceof WatchUpdate.Live;
        if (update instanceof WatchUpdate.Changed changed) {
            shown.add(changed.event().node().path().toString());
        }
    }

    /** Using a token extends it, so this waits for a lease that outlasts the unused tokens. */
    private void awaitTokenExpiry() throws Exception {
        try (V3Client client = new V3Client(endpoints, ClientOptions.defaults().withCredentials(ROOT))) {
            long timer = retry(() -> client.leases().grant(Duration.ofSeconds(3)));
            await(() -> retry(() -> client.leases().read(timer)).isEmpty());
        }
    }

    /** Writes one revision with two events. Its guard makes a repeated request harmless. */
    private void putTwoKeys(V3Client client) throws Exception {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < 2; i++) {
            written.add("key" + written.size());
            ByteString key = ByteString.copyFromUtf8(written.getLast());
            txn.addCompareBuilder().setKey(key).setVersion(0);
            txn.addSuccessBuilder().getRequestPutBuilder().setKey(key);
        }
        retry(() -> client.calls().call(V3Method.TXN.asRead(), txn.build()));
    }

    private static <T> T retry(Retries.Call<T> call) throws Exception {
        return Reconnector.unlimited(Scheduler.SYSTEM).run(call);
    }

    private void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertThat(commands).allMatch(Thread::isAlive);
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    /** Starts a command, and returns access to its output. */
    private Supplier<String> run(String line) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        Console console = new Console(InputStream.nullInputStream(), out, out);
        var variables = Map.of("ETCDCTL_ENDPOINTS", String.join(",", urls), "ETCDCTL_USER", "root:pw");
        commands.add(Scheduler.SYSTEM.start(
                line, () -> CtlV3.run("etcdctl", console, variables, List.of(line.split(" ")), LocalChecks.NONE)));
        return () -> bytes.toString(StandardCharsets.UTF_8);
    }

    private void start(int i) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                ETCD.path(),
                "--name=m" + i,
                "--data-dir=" + folder.resolve("m" + i),
                "--listen-client-urls=" + urls.get(i),
                "--advertise-client-urls=" + urls.get(i),
                "--listen-peer-urls=" + peers.get(i),
                "--initial-advertise-peer-urls=" + peers.get(i),
                "--initial-cluster=m0=%s,m1=%s,m2=%s".formatted(peers.get(0), peers.get(1), peers.get(2)),
                "--auth-token-ttl=2",
                "--bcrypt-cost=4");
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
        members.put(
                i,
                builder.redirectErrorStream(true)
                        .redirectOutput(folder.resolve(i + ".log").toFile())
                        .start());
    }

    private static List<String> freeUrls() {
        return Stream.generate(() -> "http://127.0.0.1:" + FreePorts.next())
                .limit(3)
                .toList();
    }
}
