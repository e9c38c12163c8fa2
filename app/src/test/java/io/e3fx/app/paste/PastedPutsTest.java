package io.e3fx.app.paste;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.FileContents;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.SourceDirectory;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PastedPutsTest {

    private static ImportSource.Parsed read(String text) throws InvalidFileException {
        return PastedPuts.read(text, false, new TabAddresses(Endpoint.parseList("127.0.0.1:2379")), Texts.load());
    }

    private static List<String> keys(ImportSource.Parsed found) {
        return found.entries().stream()
                .map(key -> key.name().text() + "=" + key.value().text())
                .toList();
    }

    private static List<String> losses(ImportSource.Parsed found, Loss loss) {
        return found.losses().names().getOrDefault(loss, List.of());
    }

    private static void assertPlain(ImportSource.Parsed found) {
        assertThat(found.losses().names()).doesNotContainKeys(Loss.UNFOLLOWED, Loss.PUT);
    }

    private static void assertUnfollowed(ImportSource.Parsed found, int line) {
        assertThat(losses(found, Loss.UNFOLLOWED))
                .singleElement()
                .asString()
                .containsIgnoringCase("line " + line + " (");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void readsASeedScript(String lineEnd) throws Exception {
        var found = read("""
                ```sh
                #!/bin/bash
                export ETCDCTL_API=3 P=/app

                # docker exec etcd etcdctl del /old
                etcdctl --endpoints localhost:2379 put $P/a \\
                    'two
                # lines' # comment
                etcdctl put -w json b "" && etcdctl put c -- -1 >/dev/null
                etcdctl put d <<EOF
                $P
                EOF
                ```""".replace("\n", lineEnd));

        assertThat(keys(found)).containsExactly("/app/a=two\n# lines", "b=", "c=-1", "d=/app\n");
        assertThat(found.losses().names()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdctl txn <<EOF\n\nput k v\n\n\nEOF",
                "# etcdctl put a v",
                "etcdctl $FLAGS put k v",
                "x=$(etcdctl put k v)",
                "etcdctl put k 'a\n> b'",
                "etcdctl put k ~/a",
                "etcdctl put k http://h?a=1&b=2",
                "etcdctl put k ${HOME:-/a}",
                "etcdctl put k v --lease=1",
                "etcdctl put --lease 1 k v",
                "etcdctl set k v --ttl 5",
                "echo v | etcdctl put k",
                "etcdctl put k $V",
                "etcdctl put k \"$(date)\"",
                "etcdctl put k <file",
                "etcdctl put k",
                "etcdctl put '' v",
                "etcdctl put k two words",
                "etcdctl put k -1",
                "etcdctl put k $'\\x00'",
                "etcdctl put k $'\\xff'",
                "etcdctl put z replaced",
                "echo k | xargs -I % etcdctl put % v",
                "cat <<EOF | sh\netcdctl put k v\nEOF",
                "cat >later.sh <<EOF\netcdctl put k v\nEOF",
                "etcdctl\u00a0put\u00a0k\u00a0v",
                "etcdctl put k 'cut"
            })
    void countsASkippedPutByItsLine(String line) throws Exception {
        var found = read("etcdctl put a \\\n 1\n" + line + "\netcdctl put z 2");

        assertThat(keys(found)).containsExactly("a=1", "z=2");
        assertThat(found.losses().names().get(Loss.PUT))
                .singleElement()
                .asString()
                .containsPattern("^lines? 3 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdctl put ${NAME:-k} v",
                "etcdctl put k \"${NAME-v}\"",
                "V=${NAME:-\"v\"}\netcdctl put k $V",
                "E=; etcdctl put k ${E:-v}${NAME:-}"
            })
    void listsAPutWithADefaultAndNamesTheDoubt(String lines) throws Exception {
        var found = read("etcdctl put a 1\n" + lines);

        assertThat(keys(found)).containsExactly("a=1", "k=v");
        assertThat(losses(found, Loss.UNFOLLOWED)).singleElement().asString().contains("Line 2 ", "default of NAME");
    }

    @Test
    void doubtsADefaultInAHereDocument() throws Exception {
        var found = read("etcdctl put k <<EOF\n${NAME:-v}\nEOF");

        assertThat(keys(found)).containsExactly("k=v\n");
        assertThat(losses(found, Loss.UNFOLLOWED)).singleElement().asString().contains("default of NAME");
    }

    @Test
    void leavesNothingToDecideWithoutAListedPut() throws InvalidFileException {
        assertThat(losses(read("put() { e \"$1\" \"$2\"; }\nput a 1"), Loss.UNFOLLOWED))
                .singleElement()
                .asString()
                .endsWith(").");
    }

    @ParameterizedTest
    @ValueSource(strings = {"put() { e \"/app/$1\" \"$2\"; }", "source lib.sh"})
    void countsACallOfTheScriptsOwnPutInsteadOfListingItsWords(String definition) throws Exception {
        var found = read(definition + "\nput a 1\netcdctl put b 2");

        assertThat(keys(found)).containsExactly("b=2");
        assertThat(losses(found, Loss.PUT)).containsExactly("line 2 (not a plain put: put a 1)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u8c22\u8c22\uff01", "REM seed", "pause", "Write-Output done", "ls -l"})
    void staysPlainAfterAHarmlessLine(String line) throws Exception {
        assertPlain(read(line + "\netcdctl put a 1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"\\\\nas\\logs\"", "'v'"})
    void skipsWhatCmdAndBashReadDifferently(String value) throws Exception {
        var found = read("C:\\etcd>etcdctl put a \"1 > 2\" >nul\nOK\nC:\\etcd>etcdctl put k " + value);

        assertThat(keys(found)).containsExactly("a=1 > 2");
        assertThat(losses(found, Loss.PUT)).singleElement().asString().startsWith("line 3 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdctl put k 'a > b' 2>/dev/null",
                "etcdctl put k 'a > b' &>/dev/null || exit 1",
                "etcdctl put k 'a > b' && echo \"done at $(date)\"",
                "etcdctl put k 'a > b' || { echo \"failed; sorry\" >&2; exit 1; }",
                "etcdctl put k 'a > b' || {\n  echo failed\n  exit 1\n}",
                "etcdctl put k 'a > b' || true # optional",
                "ls /etc/shop || true\netcdctl put k 'a > b'",
                "export A=1 && echo start && etcdctl put k 'a > b'",
                "    time sudo etcdctl put k 'a > b'",
                "K=\netcdctl put ${K:-k} 'a > b'",
                "K=x\nK=k\netcdctl put ${K:-other} 'a > b'",
                "declare -rx K=k\netcdctl put $K 'a > b'",
                "sh -c \"etcdctl put k 'a > b'\" || exit 1",
                "Here's the rest:\nRun these in bash.\netcdctl put k 'a > b'\nOK\nsleep 1",
                "echo etcdctl put a 2\ncat <<EOF\nTo clean up: etcdctl del k\nEOF\netcdctl put k 'a > b'"
            })
    void takesAPlainText(String lines) throws Exception {
        var found = read("set -euo pipefail\n" + lines + "\netcdctl put z 2\nexit 0");

        assertThat(keys(found)).containsExactly("k=a > b", "z=2");
        assertThat(found.losses().names()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if [ -z \"$X\" ]; then exit 1; fi\n%s",
                "if [ -z \"$X\" ]; then\n  exit 1\nfi\nK=${K:-k}\netcdctl put $K v",
                ": ${X:?is required}\n%s",
                "if true; then %s; fi",
                "for i in 1; do\n%s\ndone",
                "f() {\n%s\n}",
                "function etcdctl {\n  echo \"$@\"\n}\n%s",
                "alias etcdctl=echo\n%s",
                "(\n%s\n)",
                "case x in\ny)\n%s\n;;\nesac",
                "false &&\n\n%s",
                "exit 0\n%s",
                "cd ../prod\n%s",
                "./seed-more.sh\n%s",
                "bash other.sh\n%s",
                "X=$(./seed-more.sh)\n%s",
                "source lib.sh\n%s",
                "etcdctl del a\n%s",
                "etcdctl get k || %s",
                "%s || ./recover.sh",
                "%s || echo failed && ./recover.sh",
                "%s | cat",
                "%s &",
                "%s>b",
                "retry %s",
                "$CTL put k v",
                "here's the rest\n%s",
                "hint: |\n  %s",
                "readonly R=1; R=2\n%s"
            })
    void listsThePutsOfAnyOtherTextAndNamesItsFirstOtherLine(String lines) throws Exception {
        var found = read("etcdctl put a 1\n" + lines.formatted("etcdctl put k v") + "\netcdctl put z 2");

        assertThat(keys(found)).containsExactly("a=1", "k=v", "z=2");
        assertThat(losses(found, Loss.PUT)).isEmpty();
        assertUnfollowed(found, 2);
        assertThat(mayDelete(found)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ls /etc/shop/canary && ",
                "cat flag >/dev/null && echo found && ",
                "etcdctl get /ready &&\n",
                "ls flag && K=b\n",
                "echo 1 >/run/flag && ",
                "sh -c 'ls flag' && ",
                "ls flag || exit 0\n",
                "command -v etcdctl >/dev/null || { echo missing; exit 1; }\n",
                "etcdctl endpoint health || exit\n",
                "cd /srv || exit 1\n",
                "set -e; ls flag\n",
                "set -o errexit; cat flag\n",
                "sh -ec 'ls flag; etcdctl put b 1'\n"
            })
    void commandWhoseStatusDecidesAboutAPutIsNotPlain(String condition) throws Exception {
        var found = read(condition + "etcdctl put a 1");

        assertThat(keys(found)).contains("a=1");
        assertUnfollowed(found, 1);
    }

    @Test
    void optionOfTheFirstLineEndsTheScriptAfterAFailure() throws Exception {
        assertUnfollowed(read("#!/bin/sh -eu\nls flag\netcdctl put a 1"), 2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ls flag; etcdctl get a\netcdctl put a 1",
                "set -e\netcdctl put a 1 && etcdctl get a && ls",
                "set -e\nset +e\nls flag\netcdctl put a 1",
                "ssh n1 etcdctl get a\nssh n1 etcdctl put a 1"
            })
    void statusThatDecidesAboutNoPutStaysPlain(String text) throws Exception {
        assertPlain(read(text));
    }

    @Test
    void onlyAPlainTextOffersDeletes() throws Exception {
        assertThat(mayDelete(read("set -e\netcdctl put a 1"))).isTrue();
        assertThat(mayDelete(read("ssh n1 bash seed.sh\netcdctl put a 1"))).isFalse();
        assertThat(mayDelete(read("sh -c 'etcdctl put b 2\n./seed-more.sh'"))).isFalse();
    }

    private static boolean mayDelete(ImportSource.Parsed found) throws InvalidFileException {
        var contents = new FileContents(found.entries(), FileContents.Naming.WHOLE, found.losses(), List.of());
        return !new KeyNaming(false, '/')
                .wanted(contents, SourceDirectory.NONE, Bytes.EMPTY, TreePath.ROOT, Instant.EPOCH)
                .mayOmit()
                .test(TreePath.of(Bytes.of("other"), '/'));
    }

    @Test
    void showsBothValuesOfAKeyWithTheirLines() throws Exception {
        var found = read("""
                if [ "$ENV" = prod ]; then
                  etcdctl put db db1; etcdctl put same 1
                else
                  etcdctl put db db2; etcdctl put same 1
                fi
                """);

        assertThat(losses(found, Loss.VALUES)).containsExactly("line 2 (db = db1)", "line 4 (db = db2)");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if true; then P=/b; fi",
                "for P in /b; do :; done",
                "read -r P",
                "declare -u P=b",
                "unset P",
                ". ./env.sh",
                "export $(grep -v '^#' .env | xargs)"
            })
    void countsAPutWhoseVariableMayHaveChanged(String line) throws Exception {
        var found = read("P=/a\n" + line + "\netcdctl put ${P:-/c}/db 1\nB=2\netcdctl put z $B");

        assertThat(keys(found)).containsExactly("z=2");
        assertThat(found.losses().count(Loss.PUT)).isOne();
    }

    @Test
    void readsAQuotedYamlValueAsAValue() throws Exception {
        var found = read("etcdctl put a 'text: |\n  Closed\n'\netcdctl put b 1\n");

        assertThat(keys(found)).containsExactly("a=text: |\n  Closed\n", "b=1");
        assertPlain(found);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$ ", "root@n1:~# ", "PS C:\\> "})
    void readsOnlyThePromptedLinesOfATranscript(String prompt) throws Exception {
        String get = "$ etcdctl get motd\nmotd\nwe're open\n";
        String text = "it's output\n" + get + "$ etcdctl put a 1\nOK\n" + get + "$ etcdctl put b 2\nOK\n";
        var found = read(text.replace("$ ", prompt));
        var withOutput = read((text + "etcdctl put a 3").replace("$ ", prompt));

        assertThat(keys(found)).containsExactly("a=1", "b=2");
        assertPlain(found);
        assertThat(keys(withOutput)).containsExactly("a=1", "b=2");
        assertThat(losses(withOutput, Loss.PUT)).singleElement().asString().startsWith("line 12 (has no prompt");
        assertUnfollowed(withOutput, 12);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kubectl -n %s exec etcd-0 -- etcdctl",
                "kubectl --context=%s exec etcd-0 -- etcdctl",
                "KUBECONFIG=%s kubectl exec etcd-0 -- etcdctl",
                "export DOCKER_HOST=%s; docker exec etcd etcdctl",
                "docker compose -f %s.yaml exec etcd etcdctl",
                "ssh -J %s n1 etcdctl",
                "ssh n1 docker --context %s exec etcd etcdctl",
                "root@%s:~# etcdctl",
                "me@pc:~/%s$ docker compose exec etcd etcdctl",
                "etcdctl --endpoints %s:2379"
            })
    void comparesWholeTargets(String etcdctl) throws Exception {
        String first = etcdctl.formatted("staging") + " put a 1\n";
        var two = read(first + etcdctl.formatted("prod") + " put a 2");

        assertPlain(read(first + etcdctl.formatted("staging") + " put b 2"));
        assertUnfollowed(two, 2);
        assertThat(losses(two, Loss.VALUES)).containsExactly("line 1 (a = 1)", "line 2 (a = 2)");
    }

    @Test
    void followsALogin() throws Exception {
        assertPlain(read("ssh n1\nsudo -i\netcdctl put a 1\netcdctl put b 1\nexit"));
        assertUnfollowed(read("etcdctl put a 1\ndocker exec -it etcd sh\netcdctl put b 1"), 3);
        assertUnfollowed(read("etcdctl put a 1\nssh n1 docker exec -it etcd sh\netcdctl put b 1"), 3);
    }

    @Test
    void keepsCrLfThatIsOnlyInAValue() throws Exception {
        assertThat(keys(read("etcdctl put a '1\r\n2'"))).containsExactly("a=1\r\n2");
    }

    @Test
    void differentPromptIsNotCalledAnotherTarget() throws Exception {
        var prompted = read("etcdctl put a 1\n$ etcdctl put b 2");
        var elsewhere = read("etcdctl put a 1\n$ etcdctl --endpoints prod:2379 put b 2");

        assertUnfollowed(prompted, 2);
        assertThat(losses(prompted, Loss.UNFOLLOWED).getFirst()).contains("differs in its prompt");
        assertThat(losses(elsewhere, Loss.UNFOLLOWED).getFirst()).contains("names another target");
    }

    @Test
    void namesOtherTargetsAndHidesPasswords() throws Exception {
        var found = read("""
                ssh n1
                export ETCDCTL_ENDPOINTS=prod:2379
                etcdctl set a 1
                etcdctl put b 2
                etcdctl --user root:secret del c
                """);

        assertThat(found.losses().names())
                .containsEntry(Loss.OTHER_ADDRESS, List.of("n1 (ssh)", "prod:2379"))
                .containsEntry(Loss.OTHER_API, List.of("v2"))
                .containsEntry(Loss.LINE, List.of("line 5 (not a plain put: etcdctl --user\u2026)"));
    }

    @Test
    void readsUpToItsLimits() throws Exception {
        assertThat(keys(read("A=1\n".repeat(2000) + "#\n".repeat(PastedPuts.MAX_LINES - 2001) + "put k $A")))
                .containsExactly("k=1");
        assertThat(read("etcdctl put k (\n".repeat(50_000)).losses().count(Loss.PUT))
                .isEqualTo(50_000);
        assertPlain(read("etcdctl put k v || echo " + "x ".repeat(100_000)));
        assertThatThrownBy(() -> read("\n".repeat(PastedPuts.MAX_LINES + 1))).hasMessage("LONG_SCRIPT");
        assertThatThrownBy(() -> read("put k a\0b")).hasMessage("NOT_TEXT");
    }
}
