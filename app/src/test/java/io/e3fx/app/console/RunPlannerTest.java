package io.e3fx.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.copyas.CurlParser;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.paste.TabAddresses;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.requests.RequestSender;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.keyspace.run.LogFile;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.keyspace.undo.JournalHolder;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.keyspace.undo.OwnWrites;
import io.e3fx.launcher.cli.etcdctl.v3.EmbeddedCommand;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunPlannerTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();

    @AutoClose
    private final Session session = new Session(
            ConnectionSettings.of(cluster.endpoints())
                    .withEnvironment(kit.environment())
                    .with(ApiVersion.V3),
            _ -> {},
            _ -> {},
            _ -> {},
            _ -> {},
            new PasswordGuard.Sightings());

    private final JournalLimits limits = JournalLimits.defaults();
    private final RequestSender sender = new RequestSender(
            session,
            session.commandCalls(),
            new KubernetesGuard(Optional.empty(), () -> {}),
            new JournaledKeys(
                            session.keys(),
                            new JournalHolder(limits, LogFile::temporary, () -> {}),
                            limits,
                            kit.clock(),
                            _ -> {},
                            new OwnWrites())
                    .forChange(ChangeId.random()));
    private final RunPlanner planner =
            new RunPlanner(Texts.load(), sender, () -> new TabAddresses(cluster.endpoints()));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$ sudo ETCDCTL_API=3 /usr/bin/etcdctl put \\\n k <<EOF\na b\nEOF\n",
                "./etcdctl put k <<<'a b' # comment",
                "echo a b | e3fx etcdctl put k",
                "# comment\nprintf '%s\\n' 'a b' | ETCDCTL_API=3 etcdctl put k",
                "# ssh into the node first\n# etcdctl del k\nput k <<<'a b'",
                "# etcdctl put k <<<'a b'\n",
                "V='a b'; export K=k\ncat <<EOF | etcdctl put ${K}\n$V\nEOF",
                "C='etcdctl put'; $C k <<<'a b';",
                "alias etcdctl='sudo etcdctl'\netcdctl put k <<<'a b'",
                "echo a b | kubectl exec -i etcd-0 -- sh -c 'etcdctl put k'",
                "ssh -i key -J jump n1 \"K=k; echo a b | docker exec -i etcd etcdctl put \\$K\""
            })
    void findsArgumentsAndStandardInput(String text) {
        EmbeddedCommand command = ready(text).command().orElseThrow();

        assertThat(command.words()).containsExactly("put", "k");
        assertThat(command.input()).isEqualTo("a b\n");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
            put k '$HOME' => $HOME
            put k "a\\$b\\n" => a$b\\n
            put k 5$ => 5$
            A=1; A=2 etcdctl put k $A => 1
            A=a; A+=b; put k "$A" => ab
            PS C:\\> .\\etcdctl.exe put k 'it''s' => it's
            PS C:\\> etcdctl put k "a`"b C:\\d" => a"b C:\\d
            $v = 'a b'; etcdctl put k $v => a b
            """)
    void readsValuesAsTheShellWould(String text, String value) {
        assertThat(ready(text).command().orElseThrow().words()).containsExactly("put", "k", value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "del --prefix \"$DIR\"",
                "del --prefix /a/<id>",
                "DIR=$(pwd); del --prefix \"$DIR\"",
                "D=/a; unset D; del --prefix $D",
                "D=/a; ssh n1 'etcdctl del --prefix $D'",
                "sh -c \"D=/a; etcdctl del $D\"",
                "etcdctl $FLAGS del a",
                "put k `date`",
                "put k $'\\xff'",
                "put k\ndel l",
                "put k < file",
                "cat file | etcdctl put k",
                "put k <<EOF\n$HOME\nEOF",
                "txn <<EOF\n\ndel a",
                "txn <<EOF\nEOF\ndel a",
                "etcdctl user add bob\netcdctl role add r",
                "etcdctl get a || etcdctl del a",
                "false && etcdctl del a",
                "if true; then etcdctl del a; fi",
                "echo a | xargs etcdctl del",
                "etcdctl --endpoints $E del a",
                "ssh n1 etcdctl --endpoints other:2379 del a",
                "alias e='etcdctl del a'",
                "A=aa; A=$A$A; alias a=a; a",
                "move-leader 1",
                "defrag",
                "member add a --peer-urls http://a:1",
                "",
                "wget http://h/v2/keys/a",
                "curl h/v2/keys/a && curl h/v2/keys/b",
                "curl h/v2/keys/a &",
                "curl h/v2/keys/a -d @- < file",
                "curl h/v2/keys/a; rm b",
                "curl \"h/v2/keys/$KEY\"",
                "curl h/v2/keys/$(id)",
                "curl \"h/v2/keys/a"
            })
    void rejectsWhatItCannotRunAsWritten(String text) {
        assertThat(planner.of(text)).isInstanceOf(RunPlan.Rejected.class);
    }

    @Test
    void boundsLengthExpansionAndNesting() {
        assertThat(planner.of("curl " + "a".repeat(PastedScript.MAX_LENGTH)))
                .isEqualTo(new RunPlan.Rejected("The command is too long."));
        assertThat(planner.of("A=a;" + "A=$A$A;".repeat(40) + "put k $A")).isInstanceOf(RunPlan.Rejected.class);
        assertThat(planner.of("ssh a ".repeat(20) + "etcdctl get k")).isInstanceOf(RunPlan.Rejected.class);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
            /v3/kv/range -d '{ "key" : "Zm9v" }' => READ
            /v3alpha/kv/txn -d '{"success":[{"requestRange":{"key":"Zm9v"}}]}' => READ
            /v3/kv/lease/timetolive -d '{"ID":1}' => READ
            /v3/maintenance/alarm -X POST => READ
            /v3/maintenance/alarm -d '{"action":"ACTIVATE","alarm":"NOSPACE"}' => IRREVERSIBLE
            /v3beta/kv/put -d '{"key": "Zm9v"}' => PUT
            /v3/kv/deleterange -d '{"key":"Zm9v","range_end":null}' => DELETE
            /v%33/kv/delete%72ange -d '{"key":"AA","range\\u0045nd":"__8"}' => DELETE_RANGE
            /v3/kv/txn -d '{"failure":[{"requestTxn":{"success":[{"request_delete_range":{"rangeEnd":"AA=="}}]}}]}' => DELETE_RANGE
            /v3/kv/lease/revoke -d '{"ID":"1"}' => REVOKE_LEASE
            /v3beta/kv/compaction -d '{"revision":1}' => COMPACT
            /v3beta/auth/disable -X POST => DISABLE_AUTH
            /v3/auth/user/changepw -d '{"name":"a"}' => IRREVERSIBLE
            /v3/kv/put -X GET -d '{"key":"Zm9v"}' => UNKNOWN
            /v3/kv/range -d '{"key":"Zm9v"' => UNKNOWN
            /v3/kv/deleterange -d '{"key":"YQ==","key":"Yg=="}' => UNKNOWN
            /v3/kv/deleterange -d '{"key":"YQ=="} {}' => UNKNOWN
            /v3/lock/unlock -d '{}' => UNKNOWN
            /v3beta/cluster/member/remove -d 'x' => MEMBER_OPERATION
            /v3/maintenance/snapshot -X POST => MEMBER_OPERATION
            /v2/members => READ
            /v2/keys/../%6dembers/1 -X DELETE => MEMBER_OPERATION
            /v2/keys/a?recursive=false -X DELETE => OTHER_CHANGE
            /v2/keys/a?%72ecursive=1 -X DELETE => DELETE_V2_DIRECTORY
            /v2/auth/enable -X PUT => ENABLE_AUTH
            /v2/auth/enable -X DELETE => DISABLE_AUTH
            /v2/auth/users/a -X DELETE => IRREVERSIBLE
            /v2/stats/self -X POST => UNKNOWN
            """)
    void derivesEffectFromMethodAndMessage(String request, RequestEffect effect) throws Exception {
        var curl = (CurlParser.Result.Parsed) CurlParser.parse(
                PastedScript.parse("curl h" + request).commands().getFirst());

        assertThat(RequestEffect.of(ApiRequest.of(curl.request()))).isEqualTo(effect);
    }

    @Test
    void stopsCommandThatDoesMoreThanItsPreviewShowed() {
        cluster.put("/a", "1");
        var connection = new TabConnection(
                Texts.load(),
                sender.asOneEntry(),
                cluster.endpoints(),
                ObservedCluster.NOTHING,
                RequestEffect.READ,
                new RequestLogLine(ready("get /a"), '/', Texts.load()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        connection.run(ready("del /a").command().orElseThrow(), out);

        assertThat(out.toString(StandardCharsets.UTF_8)).contains("stopped before /v3/kv/deleterange");
        assertThat(cluster.entries()).hasSize(1);
    }

    private RunPlan.Ready ready(String text) {
        RunPlan plan = planner.of(text);
        assertThat(plan).isInstanceOf(RunPlan.Ready.class);
        return (RunPlan.Ready) plan;
    }
}
