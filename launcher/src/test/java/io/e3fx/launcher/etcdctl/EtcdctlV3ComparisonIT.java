package io.e3fx.launcher.etcdctl;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.etcdctl.ScriptComparison.Program;
import io.e3fx.launcher.etcdctl.Server.Security;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that {@code e3fx ctl} behaves like etcdctl with {@code ETCDCTL_API=3}. Each program is run against both an
 * etcd server and an e3fx server.
 */
@Tag("long")
@Timeout(300)
@Needs({ETCD, ETCDCTL})
class EtcdctlV3ComparisonIT {

    @FunctionalInterface
    private interface Start {
        Server start(Path folder, int size, Security security) throws Exception;
    }

    private record Pair(Program kind, ScriptPlayer.Program program, Start server) {}

    @TempDir
    private Path folder;

    @Test
    void everyScriptStepMatchesRealEtcdctlOnRealEtcd() throws Exception {
        Script script = Script.resource("v3.txt");
        List<Pair> pairs = List.of(
                new Pair(Program.ETCDCTL, Programs::etcdctl, Server::etcd),
                new Pair(Program.ETCDCTL, Programs::etcdctl, Server::e3fx),
                new Pair(Program.OURS, Programs::ours, Server::etcd),
                new Pair(Program.OURS, Programs::ours, Server::e3fx));

        List<Future<List<ProgramOutcome>>> played = new ArrayList<>();
        try (ExecutorService players = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Pair pair : pairs) {
                Path data = folder.resolve(Integer.toString(played.size()));
                played.add(players.submit(() -> play(script, pair, data)));
            }
        }

        List<String> differences = new ArrayList<>();
        for (int i = 1; i < pairs.size(); i++) {
            String name = pairs.get(i).kind() + (i % 2 == 0 ? " on etcd: " : " on ours: ");
            ScriptComparison.differences(
                            script,
                            played.getFirst().get(),
                            pairs.get(i).kind(),
                            played.get(i).get())
                    .forEach(difference -> differences.add(name + difference));
        }
        assertThat(String.join("\n", differences)).isEmpty();
    }

    private static List<ProgramOutcome> play(Script script, Pair pair, Path data) throws Exception {
        try (Server server = pair.server().start(data, 1, Security.PLAIN)) {
            return new ScriptPlayer(Programs.v3(pair.program()), server)
                    .play(script).stream().map(Mask::of).toList();
        }
    }
}
