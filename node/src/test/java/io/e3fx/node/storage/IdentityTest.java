package io.e3fx.node.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.ClusterMember;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityTest {
    private static final SortedMap<String, List<MemberUrl>> PAIR = new TreeMap<>(Map.of(
            "a", urls("http://127.0.0.1:2380", "http://[::1]:2380"),
            "b", urls("http://b.example:2380")));
    private static final Identity A = initialMember("a", "token", PAIR, 7);

    @TempDir
    Path folder;

    @Test
    void readsBackWrittenIdentity() throws Exception {
        A.write(file());
        assertThat(Identity.read(file())).contains(A);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a=b c#\u00fc\\",
                "",
                " ",
                "  two before and after  ",
                "#comment",
                "!comment",
                "founder.a",
                "a:b",
                "a,b",
                "tab\tand\nnew line\r",
                "\ud83d\ude00",
                "\\u0041",
                "\u0000\u007f\u0080\u2028"
            })
    void nameAndTokenMayContainAnyCharacter(String odd) throws Exception {
        SortedMap<String, List<MemberUrl>> initialMembers = new TreeMap<>(PAIR);
        initialMembers.put(odd, urls("http://odd:2380"));
        Identity identity = initialMember(odd, odd, initialMembers, Long.MAX_VALUE);
        identity.write(file());
        assertThat(Identity.read(file())).contains(identity);
    }

    @Test
    void writesOneAsciiLinePerProperty() throws Exception {
        initialMember("\u00e9", "t", new TreeMap<>(Map.of("\u00e9", urls("http://h:1"))), 3)
                .write(file());
        assertThat(Files.readAllLines(file(), ISO_8859_1))
                .containsExactly(
                        "# Whose data this is. Written by the member; not to be edited.",
                        "data=da7a",
                        "founder.\\u00e9=http://h:1",
                        "incarnation=3",
                        "name=\\u00e9",
                        "token=t");
    }

    @Test
    void returnsEmptyForMissingFile() throws Exception {
        assertThat(Identity.read(file())).isEmpty();
    }

    @Test
    void leavesNoTemporaryFiles() throws Exception {
        A.write(file());
        A.startedAt(100).write(file());
        assertThat(folder).isDirectoryContaining(path -> path.equals(file()));
        assertThat(folder.toFile().list()).hasSize(1);
    }

    @Test
    void derivesIdsFromInitialMembersAndToken() {
        assertThat(A.memberId()).isEqualTo(MemberId.initial(PAIR.get("a"), "token"));
        assertThat(A.initialMembership().members().stream().map(ClusterMember::name))
                .containsExactlyInAnyOrder("a", "b");
        assertThat(A.initialMembership().member(A.memberId()).orElseThrow().name())
                .isEqualTo("a");
    }

    @Test
    void initialMembersAreImmutable() {
        SortedMap<String, List<MemberUrl>> initialMembers = new TreeMap<>(PAIR);
        Identity identity = initialMember("a", "token", initialMembers, 1);
        initialMembers.put("c", urls("http://c:2380"));
        assertThat(identity.initialMembers().peerUrlsByName()).isEqualTo(PAIR);
    }

    @Test
    void usesStartTimeAsIncarnationNumber() {
        assertThat(A.startedAt(1_000).incarnation()).isEqualTo(1_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {7, 6, 0, -1, Long.MIN_VALUE})
    void incarnationIncreasesEvenIfTheClockDoesNot(long now) {
        assertThat(A.startedAt(now)).isEqualTo(initialMember("a", "token", PAIR, 8));
    }

    @Test
    void rejectsNameMissingFromInitialMembers() {
        assertThatThrownBy(() -> initialMember("c", "token", PAIR, 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("member c is not among the initial members [a, b]");
    }

    @Test
    void joinedMemberKeepsAssignedId() throws Exception {
        MemberId given = new MemberId(-2);
        Identity joined = new Identity("c", new InitialMembers("token", PAIR), Optional.of(given), new DataId(1), 7);
        joined.write(file());
        assertThat(Identity.read(file())).contains(joined);
        assertThat(joined.memberId()).isEqualTo(given);
        assertThat(joined.initialMembership()).isEqualTo(A.initialMembership());
        assertThat(joined.startedAt(0).memberId()).isEqualTo(given);
        corrupt("member=.*", "member=no", joined);
        assertCorrupt("member is not a valid ID");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "token", "incarnation", "data", "founder.a"})
    void reportsMissingProperty(String key) throws Exception {
        corrupt("(?m)^" + key + "=.*\n", "");
        assertCorrupt(key.equals("founder.a") ? "member a is not among the initial members [b]" : key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "1.5", "99999999999999999999"})
    void reportsNonNumericIncarnation(String text) throws Exception {
        corrupt("incarnation=7", "incarnation=" + text);
        assertCorrupt(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nonsense", "http://b.example", "http://127.0.0.1:2380", "ftp://b:1"})
    void reportsInitialMemberWithInvalidOrDuplicateUrl(String url) throws Exception {
        corrupt("founder.b=.*", "founder.b=" + url);
        assertCorrupt("");
    }

    @Test
    void reportsInvalidEscape() throws Exception {
        corrupt("token=token", "token=\\\\u12");
        assertCorrupt("");
    }

    @Test
    void reportsEmptyFile() throws Exception {
        Files.createFile(file());
        assertCorrupt("incarnation is missing");
    }

    @Test
    void reportsBinaryContent() throws Exception {
        Files.write(file(), new byte[] {(byte) 0xff, 0, (byte) 0xc3, '=', '\n'});
        assertCorrupt("incarnation is missing");
    }

    private void corrupt(String pattern, String replacement) throws IOException {
        corrupt(pattern, replacement, A);
    }

    private void corrupt(String pattern, String replacement, Identity identity) throws IOException {
        identity.write(file());
        String whole = Files.readString(file());
        String corruptText = whole.replaceFirst(pattern, replacement);
        assertThat(corruptText).isNotEqualTo(whole);
        Files.writeString(file(), corruptText);
    }

    private void assertCorrupt(String reason) {
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> Identity.read(file()))
                .withMessageStartingWith(file() + " is corrupt: ")
                .withMessageContaining(reason)
                .satisfies(e -> assertThat(e.getMessage()).hasLineCount(1));
    }

    private static Identity initialMember(
            String name, String token, SortedMap<String, List<MemberUrl>> initialMembers, long incarnation) {
        return new Identity(
                name, new InitialMembers(token, initialMembers), Optional.empty(), new DataId(0xda7a), incarnation);
    }

    private Path file() {
        return folder.resolve("identity");
    }

    private static List<MemberUrl> urls(String... texts) {
        return List.of(texts).stream().map(MemberUrl::new).toList();
    }
}
