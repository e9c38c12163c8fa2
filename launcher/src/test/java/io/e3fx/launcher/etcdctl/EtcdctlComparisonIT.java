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
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that etcdctl and {@code e3fx ctl} behave the same, against both an etcd member and an e3fx member. Each of the
 * four combinations has a fresh single-member cluster, so even the indexes are equal.
 */
@Tag("long")
@Timeout(300)
@Needs({ETCD, ETCDCTL})
class EtcdctlComparisonIT {

    private record Pair(String name, Program kind, ScriptPlayer.Program program, Callable<Server> server) {}

    @TempDir
    private Path folder;

    @Test
    void matchesEtcdctlOnEveryScript() throws Exception {
        List<Script> scripts =
                List.of(Script.resource("keys.txt"), Script.resource("auth.txt"), Script.resource("cluster.txt"));
        List<Pair> pairs = List.of(
                new Pair(
                        "etcdctl on etcd",
                        Program.ETCDCTL,
                        Programs.v2(Programs::etcdctl),
                        () -> Server.etcd(folder.resolve("1"), 1, Security.PLAIN)),
                new Pair(
                        "etcdctl on ours",
                        Program.ETCDCTL,
                        Programs.v2(Programs::etcdctl),
                        () -> Server.e3fx(folder.resolve("2"), 1, Security.PLAIN)),
                new Pair(
                        "ours on etcd",
                        Program.OURS,
                        Programs.v2(Programs::ours),
                        () -> Server.etcd(folder.resolve("3"), 1, Security.PLAIN)),
                new Pair(
                        "ours on ours",
                        Program.OURS,
                        Programs.v2(Programs::ours),
                        () -> Server.e3fx(folder.resolve("4"), 1, Security.PLAIN)));

        List<List<List<ProgramOutcome>>> outcomes = playAll(scripts, pairs);

        List<String> differences = new ArrayList<>();
        for (int i = 1; i < pairs.size(); i++) {
            Pair pair = pairs.get(i);
            for (int j = 0; j < scripts.size(); j++) {
                for (String difference : ScriptComparison.differences(
                        scripts.get(j),
                        outcomes.getFirst().get(j),
                        pair.kind(),
                        outcomes.get(i).get(j))) {
                    differences.add(pair.name() + ": " + difference);
                }
            }
        }
        assertThat(String.join("\n", differences)).isEmpty();
    }

    /** Returns the outcomes, indexed by pair, then by script, then by step. */
    private static List<List<List<ProgramOutcome>>> playAll(List<Script> scripts, List<Pair> pairs) throws Exception {
        try (ExecutorService players = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<List<List<ProgramOutcome>>>> played = new ArrayList<>();
            for (Pair pair : pairs) {
                played.add(players.submit(() -> {
                    try (Server server = pair.server().call()) {
                        ScriptPlayer player = new ScriptPlayer(pair.program(), server);
                        List<List<ProgramOutcome>> outcomes = new ArrayList<>();
                        for (Script script : scripts) {
                            outcomes.add(player.play(script));
                        }
                        return outcomes;
                    }
                }));
            }
            List<List<List<ProgramOutcome>>> outcomes = new ArrayList<>();
            for (Future<List<List<ProgramOutcome>>> future : played) {
                outcomes.add(future.get());
            }
            return outcomes;
        }
    }
}
