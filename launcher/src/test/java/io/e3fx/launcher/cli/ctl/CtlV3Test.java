package io.e3fx.launcher.cli.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.client.FakeMember;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What ctl asks the gateway with ETCDCTL_API=3, and what it prints; the comparison with etcdctl has all commands. */
class CtlV3Test {

    private static final String HEADER =
            "\"header\":{\"cluster_id\":\"14841639068965178418\",\"member_id\":\"10276657743932975437\","
                    + "\"revision\":\"7\",\"raft_term\":\"2\"}";

    private FakeMember member;
    private volatile String answer = "{" + HEADER + "}";

    @BeforeEach
    void start() throws IOException {
        member = new FakeMember((_, out) -> FakeMember.write(out, 200, "application/json", "", answer));
    }

    @AfterEach
    void stop() throws IOException {
        member.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "put a b                | kv/put         | {'key':'YQ==','value':'Yg=='}",
                "put a --ignore-value   | kv/put         | {'key':'YQ==','ignore_value':true}",
                "put a b --lease=ff     | kv/put         | {'key':'YQ==','value':'Yg==','lease':255}",
                "del a --prefix         | kv/deleterange | {'key':'YQ==','range_end':'Yg=='}",
                "del a b                | kv/deleterange | {'key':'YQ==','range_end':'Yg=='}",
                "del a --from-key       | kv/deleterange | {'key':'YQ==','range_end':'AA=='}",
                "lease grant 60         | lease/grant    | {'TTL':'60'}",
                "member remove bd0      | cluster/member/remove | {'ID':'3024'}",
                "compaction 5 --physical | kv/compaction | {'revision':'5','physical':true}"
            })
    void argumentsBecomeAMessage(String arguments, String method, String body) {
        assertThat(ctl(arguments.split(" +")).status()).isZero();

        FakeMember.Asked asked = member.requests().getLast();
        assertThat(asked.line()).isEqualTo("POST /v3/" + method + " HTTP/1.1");
        assertThat(asked.body()).isEqualTo(body.replace('\'', '"'));
    }

    @Test
    void keysArePrintedInEachFormat() {
        answer = "{"
                + HEADER
                + ",\"kvs\":[{\"key\":\"YQ==\",\"create_revision\":\"3\",\"mod_revision\":\"4\",\"version\":\"2\","
                + "\"value\":\"wqL/Cg==\"}],\"count\":\"1\"}";

        assertThat(ctl("get", "a", "--hex").out()).isEqualTo("\\x61\n\\xc2\\xa2\\xff\\x0a\n");
        assertThat(ctl("get", "a", "-w", "fields").out())
                .contains("\"Key\" : \"a\"\n", "\"Value\" : \"¢\\xff\\n\"\n", "\"Lease\" : 0\n");
        assertThat(ctl("get", "a", "-w", "json").out())
                .startsWith("{\"header\":{\"cluster_id\":14841639068965178418,")
                .endsWith("\"version\":2,\"value\":\"wqL/Cg==\"}],\"count\":1}\n");
        assertThat(ctl("get", "a", "-w", "table"))
                .isEqualTo(new CtlRun(4, "", "Error: table not supported as output format\n"));
    }

    @ParameterizedTest
    @CsvSource({"--debug", "--discovery-srv=x", "--insecure-skip-tls-verify"})
    void flagsThatOnlyEtcdctlHasAreRefusedByName(String flag) {
        CtlRun ran = ctl("get", "a", flag);

        assertThat(ran.status()).isEqualTo(1);
        assertThat(ran.err()).startsWith("Error: " + flag.split("=")[0] + " is not supported here, only by etcdctl");
    }

    @Test
    void commandsThatOnlyEtcdctlHasAreRefusedByName() {
        assertThat(ctl("snapshot", "save", "x").err())
                .startsWith("Error: snapshot is not supported here, only by etcdctl");
    }

    @Test
    void flagsStandBeforeTheCommandOrBehindIt() {
        CtlRun before =
                CtlRun.of("", Map.of("ETCDCTL_API", "3"), "ctl", "--endpoints=" + member.endpoint(), "put", "a", "b");
        CtlRun behind = CtlRun.of(
                "",
                Map.of("ETCDCTL_API", "3"),
                "ctl",
                "put",
                "a",
                "b",
                "--endpoints",
                member.endpoint().toString());

        assertThat(before).isEqualTo(new CtlRun(0, "OK\n", "")).isEqualTo(behind);
    }

    @Test
    void aTransactionIsReadFromStandardInput() {
        answer = "{" + HEADER + ",\"succeeded\":true}";

        CtlRun ran = CtlRun.of(
                "val(\"a\\x00\") = \"b\"\nmod(\"a\") > \"1\"\n\nput a 'b c'\n\ndel a\n\n", environment(), "ctl", "txn");

        assertThat(ran).isEqualTo(new CtlRun(0, "SUCCESS\n", ""));
        assertThat(member.requests().getLast().body())
                .isEqualTo(("{'compare':[{'result':'EQUAL','key':'YQA=','target':'VALUE','value':'Yg=='},"
                                + "{'result':'GREATER','key':'YQ==','target':'MOD','mod_revision':1}],"
                                + "'success':[{'request_put':{'key':'YQ==','value':'YiBj'}}],"
                                + "'failure':[{'request_delete_range':{'key':'YQ=='}}]}")
                        .replace('\'', '"'));
    }

    @Test
    void theUserLogsInFirst() {
        answer = "{" + HEADER + ",\"token\":\"t.9\"}";

        assertThat(ctl("put", "a", "b", "--user=ann:geheim").status()).isZero();

        assertThat(member.lines()).containsExactly("POST /v3/auth/authenticate", "POST /v3/kv/put");
        assertThat(member.requests().getFirst().header("Authorization")).isEmpty();
        assertThat(member.requests().getLast().header("Authorization")).contains("t.9");
    }

    private CtlRun ctl(String... arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "ctl";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return CtlRun.of("", environment(), all);
    }

    private Map<String, String> environment() {
        return Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", member.endpoint().toString());
    }
}
