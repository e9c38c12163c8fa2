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
 * Compares etcdctl and {@code e3fx ctl} over TLS on etcd and e3fx clusters that shrink from three members to one. The
 * output must match, apart from member IDs and which member is the leader.
 */
@Tag("long")
@Timeout(300)
@Needs({ETCD, ETCDCTL})
class EtcdctlClusterIT {

    /** The outcomes of each script for one program on one cluster. */
    private record Played(String name, Program program, List<List<ProgramOutcome>> outcomes) {}

    @TempDir
    private Path folder;

    @Test
    void matchesEtcdctlDuringMembershipChanges() throws Exception {
        List<Script> scripts = List.of(
                Script.resource("members.txt"), Script.resource("one-down.txt"), Script.resource("no-quorum.txt"));
        List<Played> played = new ArrayList<>();
        try (ExecutorService clusters = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<List<Played>> etcd = clusters.submit(
                    () -> play("etcd", () -> Server.etcd(folder.resolve("etcd"), 3, Security.TLS), scripts));
            Future<List<Played>> ours = clusters.submit(
                    () -> play("ours", () -> Server.e3fx(folder.resolve("ours"), 3, Security.TLS), scripts));
            played.addAll(etcd.get());
            played.addAll(ours.get());
        }

        List<String> differences = new ArrayList<>();
        for (Played other : played.subList(1, played.size())) {
            for (int i = 0; i < scripts.size(); i++) {
                for (String difference : ScriptComparison.differences(
                        scripts.get(i),
                        played.getFirst().outcomes().get(i),
                        other.program(),
                        other.outcomes().get(i))) {
                    differences.add(other.name() + ": " + difference);
                }
            }
        }
        assertThat(String.join("\n", differences)).isEmpty();
    }

    private static List<Played> play(String cluster, Callable<Server> start, List<Script> scripts) throws Exception {
        Played etcdctl = new Played("etcdctl on " + cluster, Program.ETCDCTL, new ArrayList<>());
        Played ours = new Played("ours on " + cluster, Program.OURS, new ArrayList<>());
        try (Server server = start.call()) {
            ScriptPlayer real = new ScriptPlayer(Programs.v2(Programs::etcdctl), server);
            ScriptPlayer other = new ScriptPlayer(Programs.v2(Programs::ours), server);
            server.awaitChangesAccepted();
            play(scripts.get(0), real, etcdctl, other, ours);
            server.kill("2");
            server.awaitLeader(true);
            play(scripts.get(1), real, etcdctl, other, ours);
            server.kill("3");
            server.awaitLeader(false);
            play(scripts.get(2), real, etcdctl, other, ours);
        }
        return List.of(etcdctl, ours);
    }

    private static void play(Script script, ScriptPlayer real, Played etcdctl, ScriptPlayer other, Played ours)
            throws Exception {
        etcdctl.outcomes().add(ofAnyMember(real.play(script)));
        ours.outcomes().add(ofAnyMember(other.play(script)));
    }

    private static List<ProgramOutcome> ofAnyMember(List<ProgramOutcome> outcomes) {
        return outcomes.stream().map(ProgramOutcome::ofAnyMember).toList();
    }
}
