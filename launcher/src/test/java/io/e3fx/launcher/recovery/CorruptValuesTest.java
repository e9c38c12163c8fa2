package io.e3fx.launcher.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.e3fx.messages.KeyValue;
import io.e3fx.snapshot.Change;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.SnapshotStream;
import io.e3fx.snapshot.recovery.Doubts;
import io.e3fx.snapshot.recovery.KubernetesFindings.Volume;
import io.e3fx.snapshot.recovery.RecoveryReport;
import io.e3fx.snapshot.recovery.RecoveryReport.Caveat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Values that are older than the WAL. Strings stand for bytes. */
class CorruptValuesTest {
    private static final String KEY = "/registry/configmaps/shop/pages";
    private static final String NAME = field(1, field(1, "pages"));
    private static final String GOOD = object("ConfigMap", NAME + field(2, field(1, "k") + field(2, "some text")));
    private static final String GARBAGE = "\377".repeat(14);
    private static final String GARBLED = object("ConfigMap", NAME + field(2, GARBAGE));

    @TempDir
    Path folder;

    private RecoveryJudge judge;
    private RecordedMember member;

    @BeforeEach
    void readMember() throws IOException {
        judge = new RecoveryJudge(folder, new EtcdHistory(), false, new HashMap<>());
        member = RecordedMember.read("busy");
    }

    static Stream<String> corruptValues() {
        return Stream.of(
                GARBLED,
                object("ConfigMap", NAME + GARBAGE),
                object("ConfigMap", field(1, "\0".repeat(20))),
                GOOD.substring(0, GOOD.length() - 3),
                "{\"apiVersion\":\"a/v1\",\"kind\":\"A\",\"metadata\":{\"uid\":\"u\0\0\0");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("corruptValues")
    void namesAnObjectThatDoesNotDecode(String value) throws Exception {
        RecoveryReport report = judge.recover(withKeys(KEY, value, "/registry/configmaps/shop/other", GOOD));

        assertThat(report.caveats()).contains(Caveat.DOUBTFUL_VALUES);
        assertThat(report.doubts().keys()).containsExactly(new Doubts.Key(bytes(KEY), Doubts.Reason.CORRUPT_VALUE));
        assertThat(RecoveryText.ENGLISH.warnings(report).getFirst()).endsWith("etcdctl del " + KEY);
    }

    @Test
    void quotesAnUnusualKeyInTheCommand() throws Exception {
        RecoveryReport report = judge.recover(withKeys("/registry/roles/a/b; c'", GARBLED));

        assertThat(RecoveryText.ENGLISH.warnings(report).getFirst())
                .endsWith("del $'/registry/roles/a/b\\x3b\\x20c\\x27'");
    }

    @Test
    void acceptsValuesThatAreOnlyUnusual() throws Exception {
        RecoveryReport report = judge.recover(withKeys(
                "/registry/secrets/a/encrypted",
                "k8s:enc:aescbc:v1:key:" + GARBAGE,
                "/registry/configmaps/a/newer",
                object("ConfigMap", NAME + field(99, GARBAGE) + field(98, field(1, "x"))),
                "/registry/configmaps/a/large",
                object("ConfigMap", NAME + field(2, field(1, "k")).repeat(160_000)),
                "/registry/things/a/unknown",
                object("Thing", NAME + field(2, GARBAGE)),
                "/registry/things/a/deep",
                "{\"apiVersion\":\"a/v1\",\"spec\":" + "[".repeat(2000) + "]".repeat(2000) + "}",
                "/registry/things/a/manifest",
                "{\"apiVersion\":\"v1\",\"kind\":\"Pod\"}\n",
                "/templates/pod",
                "{\"apiVersion\":\"v1\",{{ rest }}"));

        assertThat(report.caveats()).containsExactly(Caveat.OTHER_MEMBERS);
        assertThat(report.kubernetes().corruptObjects()).isEmpty();
    }

    @Test
    void baseReplacesAnObjectThatDoesNotDecode() throws Exception {
        RecoveryReport report = judge.recover(withKeys(KEY, GARBLED), base(KEY, GOOD), 0);

        assertThat(RecordedMember.keysOf(judge.output())).containsEntry(KEY, GOOD);
        assertThat(report.doubts().keys()).containsExactly(new Doubts.Key(bytes(KEY), Doubts.Reason.REPLACED_VALUE));
        assertThat(report.kubernetes().corruptObjects()).isEmpty();
    }

    @Test
    void baseReplacesAValueThatDiffersFromIt() throws Exception {
        RecoveryReport report =
                judge.recover(withKeys("/a", "wrong", "/b", "same"), base("/a", "right", "/b", "same"), 0);

        assertThat(RecordedMember.keysOf(judge.output())).containsEntry("/a", "right");
        assertThat(report.caveats()).contains(Caveat.DOUBTFUL_VALUES);
        assertThat(report.doubts().keys()).containsExactly(new Doubts.Key(bytes("/a"), Doubts.Reason.REPLACED_VALUE));
    }

    @Test
    void baseOfAnotherClusterReplacesNothing() throws Exception {
        RecoveryReport report =
                judge.recover(withKeys("/a", "own", "/b", "own"), base("/a", "other", "/b", "other"), 0);

        assertThat(RecordedMember.keysOf(judge.output())).containsEntry("/a", "own");
        assertThat(report.doubts().keys()).extracting(Doubts.Key::reason).containsOnly(Doubts.Reason.COPIES_DIFFER);
    }

    @Test
    void unusedPageReplacesAnObjectThatDoesNotDecode() throws Exception {
        judge.recover(withUnusedLeaf(withKeys(KEY, GARBLED), KEY, GOOD));

        assertThat(RecordedMember.keysOf(judge.output())).containsEntry(KEY, GOOD);
    }

    @Test
    void namesAValueThatDiffersFromAnUnusedPage() throws Exception {
        RecoveryReport report = judge.recover(withUnusedLeaf(withKeys("/a", "one"), "/a", "two"));

        assertThat(report.caveats()).contains(Caveat.DOUBTFUL_VALUES);
        assertThat(report.doubts().keys()).containsExactly(new Doubts.Key(bytes("/a"), Doubts.Reason.COPIES_DIFFER));
    }

    @Test
    void missingDatabaseIsSalvagedLikeAnEmptyOne() throws Exception {
        Path base = base("/a", "old");
        judge.recover(new MemberFiles(new byte[0], member.files().segments()), base, 0);
        Map<String, String> withEmptyFile = RecordedMember.keysOf(judge.output());

        RecoveryReport report = judge.recover(member.files().withoutDatabase(), base, 0);

        assertThat(report.caveats()).contains(Caveat.SALVAGED);
        assertThat(RecordedMember.keysOf(judge.output()))
                .isEqualTo(withEmptyFile)
                .containsKeys("/a", "/new");
    }

    @Test
    void salvageNamesTheVolumesWhoseClaimsAreLost() throws Exception {
        Path base = base(
                "/k/persistentvolumes/bound", volume("kept", "u1", "Bound"),
                "/k/persistentvolumes/encrypted", "k8s:enc:aescbc:v1:key:" + GARBAGE,
                "/k/persistentvolumes/photos", volume("album", "u2", "Bound"),
                "/k/persistentvolumes/recreated", volume("kept", "u3", "Bound"),
                "/k/persistentvolumes/released", volume("gone", "u4", "Released"),
                "/k/persistentvolumes/reserved", volume("future", "", "Available"),
                "/k/persistentvolumeclaims/shop/kept", object("PersistentVolumeClaim", field(1, field(5, "u1"))));

        RecoveryReport report = judge.recover(member.files().withoutDatabase(), base, 0);

        assertThat(report.kubernetes().volumesWithoutClaim())
                .containsExactly(
                        new Volume("photos", "shop/album", "Delete"), new Volume("recreated", "shop/kept", "Delete"));
        assertThat(report.kubernetes().uncheckedVolumes()).containsExactly("encrypted");
        assertThat(RecoveryText.ENGLISH.warnings(report).getFirst())
                .contains("kube-controller-manager", "stopped", "photos (claim shop/album, policy Delete)");
    }

    /** Returns the member with more keys, at the first revisions. The database has no SHA-256, and names no members. */
    private MemberFiles withKeys(String... pairs) throws Exception {
        judge.recover(member.files());
        List<Change> changes = changes(pairs);
        try (SnapshotFile file = SnapshotFile.open(judge.output(), _ -> {})) {
            long last = changes.getLast().revision();
            file.forEachChange(_ -> {}, change -> {
                if (change.revision() > last) {
                    changes.add(change);
                }
            });
            byte[] snapshot = new SnapshotStream(file.info(), changes).readAllBytes();
            return new MemberFiles(
                    Arrays.copyOf(snapshot, snapshot.length - 32),
                    member.files().segments());
        }
    }

    /** Appends a leaf that no branch refers to. */
    private static MemberFiles withUnusedLeaf(MemberFiles files, String key, String value) {
        int pageBytes = 4096;
        int start = files.database().length;
        byte[] row = changes(key, value).getFirst().kv().toByteArray();
        byte[] revision = ByteBuffer.allocate(17).putLong(2).put((byte) '_').array();
        ByteBuffer file = ByteBuffer.wrap(Arrays.copyOf(files.database(), start + pageBytes))
                .order(ByteOrder.LITTLE_ENDIAN);
        file.position(start)
                .putLong(start / pageBytes)
                .putShort((short) 2)
                .putShort((short) 1)
                .putInt(0);
        file.putInt(0)
                .putInt(16)
                .putInt(revision.length)
                .putInt(row.length)
                .put(revision)
                .put(row);
        return new MemberFiles(file.array(), files.segments());
    }

    /** Writes a backup that is older than the WAL. */
    private Path base(String... pairs) throws IOException {
        List<Change> changes = changes(pairs);
        var info = new SnapshotInfo(
                changes.getLast().revision(),
                0,
                List.of(),
                new SnapshotInfo.Auth(false, 1, List.of(), List.of()),
                20,
                2,
                "");
        return Files.write(folder.resolve("base.db"), new SnapshotStream(info, changes).readAllBytes());
    }

    private static List<Change> changes(String... pairs) {
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < pairs.length; i += 2) {
            long revision = 2 + changes.size();
            changes.add(new Change(
                    KeyValue.newBuilder()
                            .setKey(bytes(pairs[i]))
                            .setValue(bytes(pairs[i + 1]))
                            .setCreateRevision(revision)
                            .setModRevision(revision)
                            .setVersion(1)
                            .build(),
                    0,
                    false));
        }
        return changes;
    }

    private static String volume(String claim, String uid, String phase) {
        String reference = field(2, "shop") + field(3, claim) + field(4, uid);
        return object(
                "PersistentVolume",
                NAME + field(2, field(4, reference) + field(5, "Delete")) + field(3, field(1, phase)));
    }

    private static String object(String kind, String body) {
        return "k8s\0" + field(1, field(1, "v1") + field(2, kind)) + field(2, body);
    }

    private static String field(int number, String content) {
        var field = UnknownFieldSet.Field.newBuilder()
                .addLengthDelimited(bytes(content))
                .build();
        return UnknownFieldSet.newBuilder()
                .addField(number, field)
                .build()
                .toByteString()
                .toString(ISO_8859_1);
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFrom(text, ISO_8859_1);
    }
}
