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

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void readsASeedScript(String lineEnd) throws Exception {
        var found = read("""
                ```sh
                #!/bin/bash
                export ETCDCTL_API=3 P=/app

                # docker exec etcd etcdctl del /old
                $ etcdctl --endpoints localhost:2379 put $P/a \\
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
                "$CTL put k v",
                "etcdctl $FLAGS put k v",
                "x=$(etcdctl put k v)",
                "etcdctl put k 'a\n> b'",
                "etcdctl put k ~/a",
                "etcdctl put k http://h?a=1&b=2",
                "etcdctl put k ${HOME:-/a}",
                "hint: |\n  etcdctl put k v",
                "hint:\n  etcdctl put k v",
                "hint: first; etcdctl put k v",
                "C:\\etcd>etcdctl put k \"\\\\nas\\logs\"",
                "C:\\etcd>etcdctl put k 'v'",
                "etcdctl put k v --lease=1",
                "etcdctl put --lease 1 k v",
                "etcdctl set k v --ttl 5",
                "echo v | etcdctl put k",
                "etcdctl put k v | cat",
                "etcdctl put k a>b",
                "etcdctl put k $V",
                "etcdctl put k \"$(date)\"",
                "etcdctl put k <file",
                "etcdctl put k",
                "etcdctl put '' v",
                "etcdctl put k two words",
                "etcdctl put k -1",
                "etcdctl put k $'\\x00'",
                "etcdctl put k $'\\xff'",
                "etcdctl get k || etcdctl put k v",
                "retry etcdctl put k v",
                "if true; then etcdctl put k v; fi",
                "etcdctl put z replaced",
                "set k v"
            })
    void countsASkippedPutByItsLine(String line) throws Exception {
        var found = read("etcdctl put a \\\n 1\n" + line + "\netcdctl put z 2");

        assertThat(keys(found)).containsExactly("a=1", "z=2");
        assertThat(found.losses().names().get(Loss.PUT))
                .singleElement()
                .asString()
                .containsPattern("^lines? 3 ");
    }

    @Test
    void onlyCountsLinesThatWriteNothing() throws Exception {
        var found = read("""
                set -e
                echo etcdctl put a 2
                Here's the rest:
                run these in bash
                etcdctl put a 1
                OK
                etcdctl get a
                # use etcdctl put for more
                """);

        assertThat(keys(found)).containsExactly("a=1");
        assertThat(found.losses().describe(Texts.load())).containsExactly("6 lines without a put are ignored.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdctl put k 'a > b' 2>/dev/null",
                "etcdctl put k 'a > b' &>/dev/null || exit 1",
                "etcdctl put k 'a > b' && echo done",
                "etcdctl put k 'a > b' || { echo failed >&2; exit 1; }",
                "etcdctl put k 'a > b' || die failed",
                "etcdctl put k 'a > b'\nif [ $? -ne 0 ]; then exit 1; fi",
                "etcdctl put k 'a > b'\nif [ $? -eq 0 ]; then echo ok; else exit 1; fi",
                "command -v etcdctl >/dev/null || { echo missing; exit 1; }\netcdctl put k 'a > b'",
                "if ! which etcdctl &>/dev/null; then\n  exit 1\nfi\netcdctl put k 'a > b'",
                "etcdctl --endpoints=localhost:2379 endpoint health || die down\netcdctl put k 'a > b'",
                "cd \"$(dirname \"$0\")\" || exit 1\netcdctl put k 'a > b'",
                "    etcdctl put k 'a > b'",
                "V=${V:-\"a > b\"}\netcdctl put ${K:-k} \"$V\"",
                "K=k\netcdctl put ${K:-other} 'a > b'",
                "if true; then\n  echo hello\nfi\netcdctl put k 'a > b'",
                "bash other.sh\nsh -c \"etcdctl put k 'a > b'\" || exit 1",
                "C:\\etcd>etcdctl put k \"a > b\" >nul"
            })
    void takesOrdinaryPuts(String lines) throws Exception {
        var found = read("set -eu\ndie() { exit 1; }\n" + lines + "\netcdctl put z 2");

        assertThat(keys(found)).containsExactly("k=a > b", "z=2");
        assertThat(found.losses().count(Loss.PUT)).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "put() { etcdctl put \"/staging$1\" \"$2\"; }\nput k v",
                "alias put='etcdctl put /staging'\nput k",
                "function etcdctl {\n  echo \"$@\"\n}\netcdctl put k v",
                "exit 0\netcdctl put a 2",
                "[ -f seeded ] && exit\netcdctl put k v",
                "command -v consul || exit\netcdctl put k v",
                "if etcdctl endpoint health; then exit; fi\netcdctl put k v",
                "if ! etcdctl endpoint health || [ -f seeded ]; then exit; fi\netcdctl put k v",
                "grep -q x seeded\nif [ $? -ne 0 ]; then exit; fi\netcdctl put k v",
                "set -e\ngrep -q new state\netcdctl put k v",
                ". ./env.sh\netcdctl put k ${V:-v}"
            })
    void skipsPutsThatMayMeanSomethingElse(String lines) throws Exception {
        var found = read("etcdctl put a 1\n" + lines);

        assertThat(keys(found)).containsExactly("a=1");
        assertThat(found.losses().count(Loss.PUT)).isPositive();
    }

    @Test
    void takesBackAPutThatASkippedLineMayChange() throws Exception {
        var found = read("""
                ROOT=/n
                etcdctl put /a 1; etcdctl put /b 1; etcdctl put /n/1 1
                for i in 1 2; do etcdctl put $ROOT/$i 2; done
                etcdctl del /b
                """);

        assertThat(keys(found)).containsExactly("/a=1");
        assertThat(found.losses().names().get(Loss.PUT))
                .hasSize(3)
                .startsWith("line 2 (line 3, which is skipped, may change /n/1)");
    }

    @Test
    void skipsOtherAddressesIfTheScriptTellsThemApart() throws Exception {
        String other = "\netcdctl --endpoints prod:2379 put a 2\netcdctl --endpoints prod:2379 put b 2";

        assertThat(keys(read(other))).containsExactly("a=2", "b=2");
        assertThat(keys(read("etcdctl put a 1" + other))).containsExactly("a=1", "b=2");
        assertThat(keys(read("etcdctl --endpoints 127.0.0.1:2379 put a 1" + other)))
                .containsExactly("a=1");
        assertThat(keys(read("ssh n1 etcdctl put c 1" + other))).isEmpty();
        assertThat(keys(read("etcdctl --endpoints http://prod:2379 put c 1" + other)))
                .containsExactlyInAnyOrder("a=2", "b=2", "c=1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if false; then\n%s\nfi",
                "for i in 1; do\n%s\ndone",
                "f() {\n%s\n}",
                "(\n%s\n)",
                "case x in\ny)\n%s\n;;\nesac",
                "false &&\n\n%s"
            })
    void skipsWhatMayNotRun(String block) throws Exception {
        String script = "V=1\n" + block.formatted("V=2 && etcdctl put k v") + "\netcdctl put v $V\netcdctl put z 2";

        assertThat(keys(read(script))).containsExactly("z=2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "export $(grep -v '^#' .env | xargs)",
                "export P=/app $(cat .env)",
                "while IFS== read -r k v; do export \"$k=$v\"; done <.env",
                "declare \"$line\"",
                "typeset -x `cat .env`",
                "readonly $(cat .env)",
                "P=/old\nunset $(cut -d= -f1 .env)"
            })
    void forgetsVariablesAfterADeclarationOfUnknownNames(String line) throws Exception {
        var found = read(line + "\netcdctl put \"${P:-/app}/db\" 1\nexport A=$(date) B=2\netcdctl put z $B");

        assertThat(keys(found)).containsExactly("z=2");
        assertThat(found.losses().count(Loss.PUT)).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcdctl txn --interactive", "txn -i", "ssh n1 'etcdctl txn -i'"})
    void skipsTheTypedBranchesOfATransaction(String txn) throws Exception {
        var found = read("put a 1\nput user1 bad\n" + txn + """

                compares:
                value("user1") = "bad"

                success requests (get, put, delete):
                get user1
                put user2 bad

                failure requests (get, put, delete):
                put user1 good

                SUCCESS
                etcdctl put y 2
                put z 3
                """);

        assertThat(keys(found)).containsExactly("a=1", "y=2", "z=3");
        assertThat(found.losses().count(Loss.PUT)).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "if true; then\n%s\nfi"})
    void ignoresAPrintedHint(String block) throws Exception {
        String hint = "cat <<EOF\nTo clean up: etcdctl del --prefix /app\nUsage: etcdctl put <key> <value>\nEOF";
        var found = read("etcdctl put /app/a 1\n" + block.formatted(hint));

        assertThat(keys(found)).containsExactly("/app/a=1");
        assertThat(found.losses().names()).containsOnlyKeys(Loss.OTHER_LINE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cat <<EOF | sh\netcdctl del a\nEOF",
                "cat <<EOF >later.sh\netcdctl del a\nEOF",
                "cat <<EOF\n$(etcdctl del a)\nEOF",
                "for i in 1; do cat <<EOF\netcdctl del a\nEOF\ndone | sh"
            })
    void takesBackAPutThatPrintedTextMayChange(String lines) throws Exception {
        assertThat(keys(read("etcdctl put a 1\n" + lines))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if [ -n \"$V\" ]; then echo \"$1\"; fi",
                "echo \"$1\"; return 0",
                "[ -n \"$V\" ] && echo \"$1\"; return 0",
                "[ -n \"$V\" ] || return 0; echo \"$1\"",
                "[ -n \"$V\" ] && echo \"$1\" || true"
            })
    void takesPutsAfterAHelperThatSucceeds(String body) throws Exception {
        assertThat(keys(read("set -e\nlog() { " + body + "; }\nlog hello\netcdctl put a 1")))
                .containsExactly("a=1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[ -n \"$V\" ] && echo \"$1\"",
                "[ -n \"$V\" ]; return 0",
                "[ -n \"$V\" ] || return; echo",
                "if [ -z \"$V\" ]; then return 1; fi; return 0",
                "( [ -n \"$V\" ] && echo ); return 0"
            })
    void skipsPutsAfterAHelperThatMayFail(String body) throws Exception {
        assertThat(keys(read("log() { " + body + "; }\nset -e\nlog hello\netcdctl put a 1")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\n./seed-more.sh",
                "\nsource lib.sh\nseed_more",
                " && ./seed-more.sh",
                "\nsh -c 'etcdctl put b 2\n./seed-more.sh'"
            })
    void keepsKeysThatAnotherProgramMayWriteFromDeletion(String rest) throws Exception {
        assertThat(mayWriteOtherKeys("etcdctl put a 1")).isFalse();
        assertThat(mayWriteOtherKeys("etcdctl put a 1" + rest)).isTrue();
    }

    private static boolean mayWriteOtherKeys(String script) throws InvalidFileException {
        var found = read(script);
        var contents = new FileContents(found.entries(), FileContents.Naming.WHOLE, found.losses(), List.of());
        return new KeyNaming(false, '/')
                .wanted(contents, SourceDirectory.NONE, Bytes.EMPTY, TreePath.ROOT, Instant.EPOCH)
                .mayOmit()
                .test(TreePath.of(Bytes.of("other"), '/'));
    }

    @ParameterizedTest
    @ValueSource(strings = {". ./etcd-lib.sh", "source lib.sh", "eval \"$(cat lib.sh)\""})
    void skipsABarePutThatAnotherFileDefines(String line) throws Exception {
        var found = read("etcdctl put /staging/db/host 1\n" + line + "\nput /db/host x\netcdctl put z 2");

        assertThat(keys(found)).containsExactly("z=2");
        assertThat(found.losses().names().get(Loss.PUT))
                .hasSize(2)
                .endsWith("line 3 (calls a function or alias of the script: put /db/host x)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-r", "-x", "-g", "-rx", "-g -r"})
    void takesADeclaredVariable(String options) throws Exception {
        assertThat(keys(read("etcdctl put a 1\ndeclare " + options + " P=/app\netcdctl put $P/b 2")))
                .containsExactly("a=1", "/app/b=2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"declare -u P=a", "declare -ri P=1+1", "declare -r P=a\nP=b", "readonly P=a\nexport P=b"})
    void skipsAVariableThatDoesNotGetTheValueAsWritten(String lines) throws Exception {
        assertThat(keys(read(lines + "\netcdctl put k $P"))).isEmpty();
    }

    @Test
    void skipsEverythingAfterAnUnclosedQuote() throws Exception {
        var found = read("etcdctl put a 1\netcdctl put b 'cut\netcdctl put c 3\n");

        assertThat(keys(found)).containsExactly("a=1");
        assertThat(found.losses().names().get(Loss.PUT)).hasSize(2).allMatch(put -> put.startsWith("lines 2 to 3 ("));
    }

    @Test
    void keepsCrLfThatIsOnlyInAValue() throws Exception {
        assertThat(keys(read("etcdctl put a '1\r\n2'"))).containsExactly("a=1\r\n2");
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
        assertThatThrownBy(() -> read("\n".repeat(PastedPuts.MAX_LINES + 1))).hasMessage("LONG_SCRIPT");
        assertThatThrownBy(() -> read("put k a\0b")).hasMessage("NOT_TEXT");
    }
}
