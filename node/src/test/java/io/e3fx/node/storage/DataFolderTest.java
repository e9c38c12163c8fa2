package io.e3fx.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataFolderTest {
    private static final Instant NOW = Instant.ofEpochMilli(1_000_000);
    private static final SortedMap<String, List<MemberUrl>> PAIR =
            new TreeMap<>(Map.of("a", urls("http://h:1"), "b", urls("http://h:2")));
    private static final MemberId A = MemberId.initial(PAIR.get("a"), "t");
    private static final MemberId B = MemberId.initial(PAIR.get("b"), "t");

    @TempDir
    Path temporary;

    private Path dataDir;

    @BeforeEach
    void name() {
        dataDir = temporary.resolve("new").resolve("a.etcd");
    }

    @Test
    void createsDirectoryWithIdentityFromFlags() throws Exception {
        try (DataFolder folder = open(new Flags("a", "t", PAIR))) {
            assertThat(folder.identity()).isEqualTo(identity("a", "t", PAIR, NOW.toEpochMilli()));
            assertThat(folder.log()).isEqualTo(member("wal")).isDirectory();
            assertThat(folder.snapshots()).isEqualTo(member("snap"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"snap/db", "wal/0000000000000002-0000000000000007.wal"})
    void rejectsEtcdDataDirectoryAndSuggestsRemedy(String file) throws Exception {
        Files.createDirectories(member(file).getParent());
        Files.createFile(member(file));

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> open(new Flags("a", "t", PAIR)))
                .withMessageContaining(dataDir + " contains etcd's own files")
                .withMessageContaining("e3fx recover " + dataDir);
        assertThat(member("lock")).doesNotExist();
        assertThat(member(file)).exists();
    }

    @Test
    void createsDirectoriesWithOwnerOnlyPermissions() throws Exception {
        try (DataFolder folder = open(new Flags("a", "t", PAIR))) {
            assumeThat(Files.getFileStore(temporary).supportsFileAttributeView("posix"))
                    .isTrue();
            assertThat(List.of(dataDir, folder.log(), member(".")))
                    .allSatisfy(made -> assertThat(Files.getPosixFilePermissions(made))
                            .isEqualTo(PosixFilePermissions.fromString("rwx------")));
        }
    }

    @Test
    void keepsPermissionsOfExistingDirectory() throws Exception {
        assumeThat(Files.getFileStore(temporary).supportsFileAttributeView("posix"))
                .isTrue();
        Files.createDirectories(dataDir);
        Set<PosixFilePermission> before = Files.getPosixFilePermissions(dataDir);
        try (DataFolder _ = open(new Flags("a", "t", PAIR))) {
            assertThat(Files.getPosixFilePermissions(dataDir)).isEqualTo(before);
        }
    }

    @Test
    void writesPeersFileOnlyForJoiningMember() throws Exception {
        byte[] peerInfo = {1, 2, 3};
        try (DataFolder folder = open(new Flags("a", "t", PAIR, Optional.of(peerInfo)))) {
            assertThat(folder.peers()).isEqualTo(member("peers")).hasBinaryContent(peerInfo);
        }
        Files.delete(member("identity"));
        try (DataFolder folder = open(new Flags("a", "t", PAIR))) {
            assertThat(folder.peers()).doesNotExist();
        }
    }

    @Test
    void detectsFirstStart() throws Exception {
        try (DataFolder folder = open(new Flags("a", "t", PAIR))) {
            assertThat(folder.isFirstStart()).isTrue();
        }
        try (DataFolder again = open(new Flags("a", "t", PAIR))) {
            assertThat(again.isFirstStart()).isFalse();
        }
    }

    @Test
    void persistsMemberRemoval() throws Exception {
        try (DataFolder folder = open(new Flags("a", "t", PAIR))) {
            assertThat(folder.isRemoved()).isFalse();
            folder.markRemoved();
        }
        try (DataFolder again = open(new Flags("a", "t", PAIR))) {
            assertThat(again.isRemoved()).isTrue();
        }
    }

    @Test
    void restartIgnoresInitialFlags() throws Exception {
        open(new Flags("a", "t", PAIR)).close();
        SortedMap<String, List<MemberUrl>> others = new TreeMap<>(Map.of("a", urls("http://x:9")));
        try (DataFolder again = open(new Flags("a", "other", others))) {
            assertThat(again.identity()).isEqualTo(identity("a", "t", PAIR, NOW.toEpochMilli() + 1));
        }
    }

    @Test
    void restartToleratesInvalidInitialFlags() throws Exception {
        open(new Flags("a", "t", PAIR)).close();
        try (DataFolder again = open(new Flags("a", "t", new TreeMap<>()))) {
            assertThat(again.identity().memberId()).isEqualTo(A);
        }
    }

    @Test
    void incarnationIncreasesWithEachStart() throws Exception {
        for (int start = 0; start < 3; start++) {
            try (DataFolder folder = open(new Flags("a", "t", PAIR))) {
                assertThat(folder.identity().incarnation()).isEqualTo(NOW.toEpochMilli() + start);
            }
        }
    }

    @Test
    void rejectsDirectoryWithDifferentMemberName() throws Exception {
        open(new Flags("a", "t", PAIR)).close();
        assertRejected(
                new Flags("b", "t", PAIR),
                "data directory %s belongs to member a (%s), not to b; give each member its own --data-dir"
                        .formatted(dataDir, A));
    }

    @Test
    void rejectsDirectoryOfAnotherMemberWithSameName() throws Exception {
        open(new Flags("a", "t", PAIR)).close();
        SortedMap<String, List<MemberUrl>> swapped = new TreeMap<>(Map.of("a", PAIR.get("b"), "b", PAIR.get("a")));
        assertThat(new Flags("a", "t", swapped).memberId()).contains(B);
        assertRejected(
                new Flags("a", "t", swapped),
                "data directory %s belongs to member a (%s), not to a; give each member its own --data-dir"
                        .formatted(dataDir, A));
    }

    @Test
    void rejoinedMemberKeepsNewIdOnRestartDespiteReusingInitialName() throws Exception {
        Identity rejoined =
                new Identity("a", new InitialMembers("t", PAIR), Optional.of(new MemberId(77)), new DataId(5), 0);
        DataFolder.IdentitySource flags = new WithoutRestore() {
            @Override
            public String name() {
                return "a";
            }

            @Override
            public DataFolder.BootstrapResult identify() {
                return new DataFolder.BootstrapResult(rejoined, Optional.empty());
            }

            @Override
            public Optional<MemberId> memberId() {
                return Optional.of(A);
            }
        };
        DataFolder.open(dataDir, Optional.empty(), flags, NOW).close();
        try (DataFolder again = DataFolder.open(dataDir, Optional.empty(), flags, NOW)) {
            assertThat(again.identity().memberId()).isEqualTo(new MemberId(77));
        }
    }

    @Test
    void failedStartLeavesIdentityUnchanged() throws Exception {
        open(new Flags("a", "t", PAIR)).close();
        byte[] before = Files.readAllBytes(member("identity"));
        assertRejected(new Flags("b", "t", PAIR), "");
        assertThat(member("identity")).hasBinaryContent(before);
    }

    @Test
    void rejectsDirectoryInUse() throws Exception {
        try (DataFolder _ = open(new Flags("a", "t", PAIR))) {
            assertRejected(new Flags("a", "t", PAIR), "data directory " + dataDir + " is in use by another process");
        }
        open(new Flags("a", "t", PAIR)).close();
    }

    @Test
    void failedStartReleasesLock() throws Exception {
        open(new Flags("a", "t", PAIR)).close();
        assertRejected(new Flags("b", "t", PAIR), "");
        open(new Flags("a", "t", PAIR)).close();
    }

    @Test
    void rejectsFileAsDataDirectory() throws Exception {
        Files.createDirectories(dataDir.getParent());
        Files.createFile(dataDir);
        assertRejected(
                new Flags("a", "t", PAIR),
                "cannot use data directory " + dataDir + ": not a directory (" + dataDir + ")");
    }

    @Test
    void rejectsFileAboveDataDirectory() throws Exception {
        Path file = Files.createFile(dataDir.getParent());
        assertRejected(
                new Flags("a", "t", PAIR), "cannot use data directory " + dataDir + ": not a directory (" + file + ")");
    }

    @Test
    void rejectsFileAsMemberDirectory() throws Exception {
        Files.createDirectories(dataDir);
        Files.createFile(member(""));
        assertRejected(
                new Flags("a", "t", PAIR),
                "cannot use data directory " + dataDir + ": not a directory (" + member("") + ")");
    }

    @Test
    void permissionErrorIncludesFileName() {
        assertThat(DataFolder.reason(new AccessDeniedException("/data/member")))
                .isEqualTo("permission denied (/data/member)");
    }

    @Test
    void rejectsDirectoryWithLogButNoIdentity() throws Exception {
        open(new Flags("a", "t", PAIR)).close();
        Files.createDirectory(member("wal").resolve("group"));
        Files.delete(member("identity"));
        assertRejected(new Flags("a", "t", PAIR), "data directory " + dataDir, "member/identity is missing");
    }

    @Test
    void rejectsDirectoryWithSnapshotsButNoIdentity() throws Exception {
        Files.createDirectories(member("snap"));
        Files.createFile(member("snap").resolve("1.snap"));
        assertRejected(new Flags("a", "t", PAIR), "data directory " + dataDir, "member/identity is missing");
    }

    @Test
    void rejectsNonEmptySeparateWalDirectoryIfIdentityFileIsMissing() throws Exception {
        Path walDir = temporary.resolve("fast disk");
        Files.createDirectories(walDir.resolve("group"));
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> open(Optional.of(walDir), new Flags("a", "t", PAIR)))
                .withMessageContaining("member/identity is missing");
    }

    @Test
    void canRetryStartThatFailedBeforeWritingIdentity() throws Exception {
        Files.createDirectories(member("wal"));
        open(new Flags("a", "t", PAIR)).close();
    }

    @Test
    void invalidFlagsCreateNoIdentity() throws Exception {
        assertRejected(new Flags("a", "t", new TreeMap<>()), "no founders");
        assertThat(member("identity")).doesNotExist();
        open(new Flags("a", "t", PAIR)).close();
    }

    @Test
    void rejectsAndPreservesCorruptIdentity() throws Exception {
        open(new Flags("a", "t", PAIR)).close();
        Files.writeString(member("identity"), "nonsense");
        assertRejected(new Flags("a", "t", PAIR), member("identity") + " is corrupt: ");
        assertThat(member("identity")).hasContent("nonsense");
    }

    @Test
    void supportsSeparateWalDirectory() throws Exception {
        Path walDir = temporary.resolve("fast disk").resolve("wal");
        try (DataFolder folder = open(Optional.of(walDir), new Flags("a", "t", PAIR))) {
            assertThat(folder.log()).isEqualTo(walDir).isDirectory();
            assertThat(member("wal")).doesNotExist();
            assertThat(folder.snapshots()).isEqualTo(member("snap"));
        }
    }

    @Test
    void rejectsMissingLog() throws Exception {
        for (boolean folderIsLeft : new boolean[] {true, false}) {
            dataDir = temporary.resolve("data " + folderIsLeft);
            open(new Flags("a", "t", PAIR)).close();
            Files.delete(member("wal").resolve("owner"));
            if (!folderIsLeft) {
                Files.delete(member("wal"));
            }
            assertRejected(
                    new Flags("a", "t", PAIR),
                    "the log of member " + A + ", which records its votes, is missing",
                    member("wal").toString(),
                    "remove the member and add it again");
        }
    }

    @Test
    void rejectsWalDirectoryWithoutThisMembersLog() throws Exception {
        Path fast = temporary.resolve("fast");
        open(Optional.of(fast), new Flags("a", "t", PAIR)).close();
        assertRejected(new Flags("a", "t", PAIR), "the log of member " + A + ", which records its votes, is missing");
        open(Optional.of(fast), new Flags("a", "t", PAIR)).close();
        Path moved = temporary.resolve("moved");
        Files.move(fast, moved);
        open(Optional.of(moved), new Flags("a", "t", PAIR)).close();
        Files.writeString(moved.resolve("owner"), "77");
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> open(Optional.of(moved), new Flags("a", "t", PAIR)))
                .withMessageContaining("belongs to another data directory, not to member " + A);
    }

    /**
     * Simulates power failures between the steps of the first start, by creating the files that they would leave
     * behind.
     */
    @Test
    void interruptedFirstStartCanBeRetried() throws Exception {
        Files.createDirectories(member("wal"));
        Files.writeString(member("wal").resolve("owner.tmp"), "da");
        open(new Flags("a", "t", PAIR)).close();
        Files.delete(member("identity"));
        Files.writeString(member("identity.tmp"), "na");
        open(new Flags("a", "t", PAIR)).close();
        // Open again, now that the identity exists but Ratis has not created its log.
        open(new Flags("a", "t", PAIR)).close();
    }

    @Test
    void addsMissingOwnerFileToLogOfEarlierRelease() throws Exception {
        open(new Flags("a", "t", PAIR)).close();
        Files.delete(member("wal").resolve("owner"));
        Files.createDirectory(member("wal").resolve("group"));
        open(new Flags("a", "t", PAIR)).close();
        assertThat(member("wal").resolve("owner")).hasContent("da7a");
    }

    private void assertRejected(Flags flags, String... parts) {
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> open(flags).close())
                .satisfies(e -> assertThat(e.getMessage()).contains(parts).hasLineCount(1));
    }

    private DataFolder open(Flags flags) throws IOException {
        return open(Optional.empty(), flags);
    }

    private DataFolder open(Optional<Path> walDir, Flags flags) throws IOException {
        return DataFolder.open(dataDir, walDir, flags, NOW);
    }

    private Path member(String file) {
        return dataDir.resolve("member").resolve(file);
    }

    private static Identity identity(
            String name, String token, SortedMap<String, List<MemberUrl>> initialMembers, long incarnation) {
        return new Identity(
                name, new InitialMembers(token, initialMembers), Optional.empty(), new DataId(0xda7a), incarnation);
    }

    private static List<MemberUrl> urls(String text) {
        return List.of(new MemberUrl(text));
    }

    /** Restored directories need etcd's tools, and are tested in {@code RestoredDirectoryIT}. */
    private interface WithoutRestore extends DataFolder.IdentitySource {
        @Override
        default DataFolder.BootstrapResult confirm(Identity restored) {
            throw new AssertionError("mistaken for a restored directory");
        }

        @Override
        default long stateDigest(Path database, Membership members) {
            throw new AssertionError("mistaken for a restored directory");
        }
    }

    /** The flags of a command line. */
    private record Flags(
            String name, String token, SortedMap<String, List<MemberUrl>> initialMembers, Optional<byte[]> peers)
            implements WithoutRestore {
        Flags(String name, String token, SortedMap<String, List<MemberUrl>> initialMembers) {
            this(name, token, initialMembers, Optional.empty());
        }

        @Override
        public DataFolder.BootstrapResult identify() throws IOException {
            if (initialMembers.isEmpty()) {
                throw new IOException("no founders");
            }
            return new DataFolder.BootstrapResult(identity(name, token, initialMembers, 0), peers);
        }

        @Override
        public Optional<MemberId> memberId() {
            return Optional.ofNullable(initialMembers.get(name)).map(urls -> MemberId.initial(urls, token));
        }
    }
}
