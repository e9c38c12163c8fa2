package io.e3fx.app.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.changes.Job;
import io.e3fx.app.changes.TaskFailure;
import io.e3fx.app.changes.TaskReport;
import io.e3fx.app.exchange.DifferenceSurvey.Result;
import io.e3fx.app.exchange.DifferenceSurvey.Scope;
import io.e3fx.app.exchange.KeyDifference.Kind;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.operations.OperationLimits;
import io.e3fx.app.operations.Transfer;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Differences on keyspaces in memory, and an end to them. */
class DifferenceSurveyTest {

    private static final ClusterAccess V2 =
            ClusterAccess.of(List.of(Endpoint.parse("http://127.0.0.1:2379"))).with(ApiVersion.V2);

    private final FakeKeys here = new FakeKeys();

    @TempDir
    Path home;

    private DifferenceSurvey survey(ClusterAccess access) {
        return new DifferenceSurvey(here, access, OperationLimits.defaults(), InstantSource.system());
    }

    private Differences ofFile(String name, String text, String directory, Scope scope) throws IOException {
        Path file = Files.writeString(home.resolve(name), text);
        return found(survey(V2).ofFile(file, directory, scope, () -> false));
    }

    private static Differences found(Result result) {
        assertThat(result).isInstanceOf(Result.Found.class);
        return ((Result.Found) result).differences();
    }

    private static Map<String, Kind> kinds(Differences differences) {
        return differences.list().stream()
                .collect(Collectors.toMap(one -> one.key().toString(), KeyDifference::kind));
    }

    private TaskReport run(DifferenceRun run) {
        return run.job(here, OperationLimits.defaults(), InstantSource.system()).run(new Job.Monitor() {
            @Override
            public boolean isCancelled() {
                return false;
            }

            @Override
            public void progress(int doneCount, int totalCount) {}
        });
    }

    @Test
    void aFileIsComparedWithADirectory() throws Exception {
        here.put("/app/same", "1");
        here.put("/app/db/host", "old");
        here.put("/app/way", "a key");
        here.put("/app/mine", "x");
        String text = "{\"same\":1,\"db\":{\"host\":\"new\",\"port\":5432},\"way\":{\"in\":2},\"none\":null}";
        Differences differences = ofFile("a.json", text, "app/", Scope.BOTH);
        assertThat(kinds(differences))
                .isEqualTo(Map.of(
                        "/app/same", Kind.SAME,
                        "/app/db/host", Kind.CHANGED,
                        "/app/db/port", Kind.NEW,
                        "/app/way/in", Kind.BLOCKED,
                        "/app/mine", Kind.ONLY_HERE));
        assertThat(differences.list().stream()
                        .filter(one -> one.kind() == Kind.BLOCKED)
                        .flatMap(one -> one.obstacle().stream())
                        .map(TaskFailure.Blocked::cause))
                .containsExactly(Key.of("/app/way"));
        assertThat(differences.losses().names()).isEqualTo(Map.of(Loss.NO_VALUE, List.of("none")));
    }

    @Test
    void wholeKeysAreMovedOnlyIfTheyAreNotInTheDirectory() throws Exception {
        String text =
                "{\"kvs\":[{\"key\":\"%s\"}]}".formatted(Bytes.of("/app/a").base64());
        assertThat(kinds(ofFile("a.json", text, "/app", Scope.THERE))).containsOnlyKeys("/app/a");
        assertThat(kinds(ofFile("a.json", text, "/", Scope.THERE))).containsOnlyKeys("/app/a");
        assertThat(kinds(ofFile("a.json", text, "/copy", Scope.THERE))).containsOnlyKeys("/copy/app/a");
    }

    @Test
    void whatIsChosenIsMadeAndTheRestStays() throws Exception {
        here.put("/app/a", "1");
        here.put("/app/b", "1");
        here.put("/app/c", "1");
        Differences differences = ofFile("x.env", "a=2\nb=2\nd=2\ne=2\n", "/app", Scope.BOTH);
        TaskReport report = run(differences.taking(Set.of(Key.of("/app/a"), Key.of("/app/c"), Key.of("/app/d"))));
        assertThat(report.isAllDone()).isTrue();
        assertThat(report.applied().done(Texts.load())).isEqualTo("Created 1 key, updated 1 key, deleted 1 key");
        assertThat(here.paths()).containsExactly("/app", "/app/a", "/app/b", "/app/d");
        assertThat(here.value("/app/a")).contains("2");
        assertThat(here.value("/app/b")).contains("1");
    }

    @Test
    void whatHasChangedSinceItWasShownIsLeft() throws Exception {
        here.put("/app/a", "1");
        Differences differences = ofFile("x.env", "a=2\n", "/app", Scope.THERE);
        here.put("/app/a", "theirs");
        assertThat(run(differences.taking(Set.of(Key.of("/app/a")))).failures())
                .singleElement()
                .isInstanceOf(TaskFailure.Changed.class);
        assertThat(here.value("/app/a")).contains("theirs");
    }

    @Test
    void aDirectoryIsComparedWithTheWholeOfAnotherCluster() {
        FakeKeys there = new FakeKeys();
        there.put("/a/b", "1");
        here.put("/copy/a/b", "2");
        here.put("/copy/c", "3");
        Result result = survey(V2)
                .ofDirectory(
                        there,
                        Transfer.Kind.TAKE_OVER,
                        new Transfer.Route(Key.ROOT, Key.of("/copy")),
                        Scope.BOTH,
                        () -> false,
                        _ -> {});
        assertThat(kinds(found(result))).isEqualTo(Map.of("/copy/a/b", Kind.CHANGED, "/copy/c", Kind.ONLY_HERE));
    }

    @Test
    void namesThatTheV2ApiWouldChangeAreLeftOut() throws Exception {
        String text = "{\"a//b\":\"1\",\"../c\":\"2\",\"d\":\"3\",\"d/e\":\"4\"}";
        Differences differences = ofFile("a.json", text, "/app", Scope.THERE);
        assertThat(kinds(differences))
                .isEqualTo(Map.of(
                        "/app/d/e",
                        Kind.NEW,
                        "/app/a//b",
                        Kind.BLOCKED,
                        "/app/../c",
                        Kind.BLOCKED,
                        "/app/d",
                        Kind.BLOCKED));
        assertThat(run(differences.taking(differences.list().stream()
                                .map(KeyDifference::key)
                                .collect(Collectors.toSet())))
                        .isAllDone())
                .isTrue();
        assertThat(here.paths()).containsExactly("/app", "/app/d", "/app/d/e");
    }

    @Test
    void doesNotOfferToDeleteKeysThatAFileOmits() throws Exception {
        here.put("/app/list", "[1]");
        here.put("/app/mine", "x");
        assertThat(kinds(ofFile("a.json", "{\"list\":[1],\"k\":1}", "/app", Scope.BOTH)))
                .isEqualTo(Map.of("/app/k", Kind.NEW, "/app/list", Kind.BLOCKED, "/app/mine", Kind.ONLY_HERE));

        String limited = "{\"kvs\":[{\"key\":\"%s\"}],\"more\":true,\"count\":3}"
                .formatted(Bytes.of("/app/a").base64());
        assertThat(kinds(ofFile("b.json", limited, "/app", Scope.BOTH))).doesNotContainValue(Kind.ONLY_HERE);
    }

    @Test
    void aKeyOfTheV3ApiMayBeADirectoryToo() throws Exception {
        Path file = Files.writeString(home.resolve("a.json"), "{\"d\":\"3\",\"d/e\":\"4\"}");
        Result result = survey(V2.with(ApiVersion.V3)).ofFile(file, "", Scope.THERE, () -> false);
        List<KeyNode> wanted = found(result).list().stream()
                .map(one -> one.wanted().orElseThrow())
                .toList();
        assertThat(wanted)
                .filteredOn(node -> !node.isDirectory())
                .extracting(node -> node.key().bytes() + "=" + node.value().orElseThrow())
                .containsExactlyInAnyOrder("d=3", "d/e=4");
    }
}
