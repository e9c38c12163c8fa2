package io.e3fx.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.session.requests.CommandCalls;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.range.RangeReader;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestsPaneTest extends KitWindow {
    private static final String ALL_KEYS = "'key':'AA==','range_end':'AA=='";

    @Test
    void cannotCopyRequestWhoseBodyWasTooLargeToLog() {
        openDialog(access(ApiVersion.V3));
        run("put /a '" + ("x".repeat(99) + "\n").repeat(2000) + "'");
        expect("Done.");
        driver.click("#dialog-cancel");
        driver.enter("#requests-filter", "kv/put");
        driver.click("#requests-table .table-row-cell:filled");
        driver.robot().interact(() -> {
            ContextMenu menu =
                    driver.robot().lookup("#requests-table").queryTableView().getContextMenu();
            menu.getOnShowing().handle(null);
            assertThat(menu.getItems().getLast().getText()).contains("too large");
            assertThat(menu.getItems().subList(0, 3)).allMatch(MenuItem::isDisable);
        });
    }

    @Test
    void runsCurlCommandAfterProductionConfirmationAndLogsIt() {
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        driver.open("requests");
        driver.click("#requests-runCurl");
        assertThat(driver.isUsable("#dialog-action")).isFalse();
        driver.enter("#run-line", "curl " + cluster.url() + "/v3/kv/put -d '{\"key\":\"L2E=\",\"value\":\"MQ==\"}'");
        driver.click("#dialog-action");
        driver.settle();
        assertThat(get("/a")).isEmpty();
        driver.type("production\n");
        driver.expect("the response", () -> driver.isUsable("#run-response"));
        assertThat(get("/a")).isEqualTo("1");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-cancel");
        driver.enter("#requests-filter", "kv/put");
        assertThat(driver.count("#requests-table .table-row-cell:filled")).isOne();
    }

    @Test
    void runsTransactionAndUndoesIt() {
        put("/a", "old");
        openDialog(access(ApiVersion.V3));
        run("etcdctl txn\nvalue(\"/a\") = \"old\"\n\ndel /a\nput /b \"" + "x".repeat(9000) + "\"");
        assertThat(text("#run-response")).isEqualTo("SUCCESS\n\n1\n\nOK\n");
        expect("You can undo this");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        undo();
        driver.expect("the undo", () -> get("/a").equals("old") && get("/b").isEmpty());
    }

    @Test
    void countsKeysBeforeBulkDeletes() {
        long lease = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/a", "1", lease);
        put("/b", "2");
        openDialog(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        run("del --prefix ''");
        expect("up to 2 keys. Undo can restore");
        driver.press(KeyCode.ESCAPE);
        run("lease revoke " + Long.toHexString(lease));
        expect("up to 1 key. This cannot be undone.");
        assertThat(cluster.entries()).hasSize(2);
        driver.type("production\n");
        expect("Done.");
        assertThat(cluster.entries()).hasSize(1);
    }

    @Test
    void curlCommandsHaveTheSameSafeguardsAsEtcdctlCommands() {
        put("/a", "1");
        put("/b", "2");
        openDialog(access(ApiVersion.V3));
        assertRejected(curl("cluster/member/remove", "{'ID':1}"), "Use the Cluster page");
        assertRejected("curl -XDELETE " + cluster.url() + "/v2/members/1", "Use the Cluster page");

        run(curl("kv/deleterange", "{'key':'AA==','range_end':'__8='}"));
        expect("up to 2 keys");
        driver.press(KeyCode.ESCAPE);
        run(curl("kv/deleterange", "{'key':'L2E=','key':'L2I='}"));
        expect("Run POST?");
        driver.press(KeyCode.ESCAPE);
        run("curl -XDELETE " + cluster.url() + "/v2/keys/d?recursive=true");
        expect("could not be counted");
        driver.press(KeyCode.ESCAPE);
        run(curl("kv/txn", "{'success':[{},{'request_txn':{'success':[{'requestDeleteRange':{" + ALL_KEYS + "}}]}}]}"));
        expect("up to 2 keys. Undo can restore");
        assertThat(cluster.entries()).hasSize(2);
    }

    @Test
    void rejectsTransactionWithMalformedCompareInsteadOfRunningItUnguarded() {
        put("/a", "1");
        openDialog(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));

        run(curl("kv/txn", "{'compare':{'key':'L2E=','version':0},'success':[{'request_put':{'key':'L2E='}}]}"));
        driver.type("production\n");

        expect("Status 400");
        assertThat(get("/a")).isEqualTo("1");
    }

    @Test
    void undoesCurlWriteThatCompletesAfterDialogHasClosed() {
        put("/a", "1");
        openDialog(access(ApiVersion.V3));
        var response = cluster.traffic().holdNextResponse(SentRequest.named("DeleteRange"));

        run(curl("kv/deleterange", "{'key':'L2E='}"));
        driver.click("#dialog-cancel");
        response.release();
        driver.settle();
        assertThat(get("/a")).isEmpty();
        driver.robot().interact(() -> driver.workspace().run(ChangesTool.UNDO));

        driver.expect("the undo", () -> get("/a").equals("1"));
    }

    @Test
    void warnsBeforeCompactingOrTogglingAuth() {
        openDialog(access(ApiVersion.V3));

        run("auth disable");
        expect("Anyone who can reach the cluster");
        driver.press(KeyCode.ESCAPE);
        run("auth enable");
        expect("Clients without credentials");
        driver.press(KeyCode.ESCAPE);
        run(curl("kv/compaction", "{'revision':1}"));
        expect("discards all history");
    }

    @Test
    void rejectsUnsafeCommands() {
        openDialog(access(ApiVersion.V3));
        assertRejected("etcdctl --endpoints " + kit.cluster().url() + " del /a", "may be another cluster");
        assertRejected("ETCDCTL_ENDPOINTS=" + kit.freeEndpoint() + " etcdctl put a b", "may be another cluster");
        assertRejected("ETCDCTL_API=2 etcdctl get a", "only on v3 keys");
        assertRejected("member remove 1", "Use the Cluster page");
        assertRejected("del /a\n/z", "Enter one command");
        assertRejected("put /a b>c", "Enter one command");
        assertRejected("txn\n\n\n\nput a b", "unexpected text");
        assertRejected("get --nope", "unknown flag");
        run("etcdctl --endpoints " + cluster.url() + " put /bin/curl 1");
        assertThat(get("/bin/curl")).isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource({"V2, isLeader=true", "V3, started"})
    void runsBothMemberListsOfTheTranscript(ApiVersion api, String output) {
        openDialog(access(api));

        for (String command : List.of(
                "docker exec -t etcd1 etcdctl member list",
                "docker exec -t etcd3 etcdctl -C http://etcd1:2379,http://etcd2:2379,http://etcd3:2379 member list")) {
            enter("\u279c  cluster git:(master) \u2717 " + command);
            expect("This runs on the cluster in this tab");
            driver.press(KeyCode.ENTER);
            driver.settle();
            assertThat(text("#run-response")).contains(output);
            enter("get --nope");
            assertThat(text("#run-response")).isEmpty();
        }
        assertRejected("etcdctl -C " + cluster.url() + " get a", "only on v3 keys");
    }

    @Test
    void keepsResponseWhileTheNextCommandIsTypedUntilThatFails() {
        put("/a", "1");
        openDialog(access(ApiVersion.V3));
        run("get /a");

        driver.type("get --nope");
        expect("unknown flag");
        assertThat(text("#run-response")).isEqualTo("/a\n1\n");

        driver.press(KeyCode.ENTER);
        assertThat(text("#run-response")).isEmpty();
    }

    @Test
    void readOnlyTabRejectsWritesAndRunsReads() {
        put("/a", "1");
        openDialog(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        for (String write : List.of("put a b", "lease keep-alive 1", "alarm disarm", "compaction 1")) {
            assertRejected(write, "This connection is read-only");
        }
        run("txn\n\nget /a");
        assertThat(text("#run-response")).endsWith("/a\n1\n");
        run("endpoint health --cluster");
        assertThat(text("#run-response")).contains("is healthy");
    }

    @Test
    void protectsKubernetesKeys() {
        put("/registry/secrets/a", "k8s\0\n\f\n\2v1\22\6Secret");
        openDialog(access(ApiVersion.V3));
        driver.type("del /registry/secrets/a\n");
        driver.expect("the denial", () -> driver.isUsable("#dialog-denial"));
        assertThat(cluster.entries()).hasSize(1);
    }

    @Test
    void reportsLostResponseWithoutResending() {
        openDialog(access(ApiVersion.V3));
        long before = cluster.revision();
        cluster.traffic().dropNextResponse(sent -> sent.message().orElse(null) instanceof PutRequest);
        run("put /a 1");
        expect("may have been applied, and cannot be undone");
        assertThat(cluster.revision()).isEqualTo(before + 1);
        driver.click("#dialog-cancel");
        driver.open("changes");
        expect("No response has confirmed this change");
    }

    @Test
    void recordsLostCurlWriteWhateverItsSpacing() {
        openDialog(access(ApiVersion.V3));
        cluster.traffic().dropNextResponse(sent -> sent.message().orElse(null) instanceof PutRequest);
        run(curl("kv/put", "{ 'value': 'MQ==', 'key': 'Zm9v' }"));
        driver.click("#dialog-cancel");
        driver.open("changes");
        expect("No response has confirmed this change");
    }

    @Test
    void undoesWriteToOldGatewayPrefix() {
        put("/a", "1");
        openDialog(access(ApiVersion.V3));
        run(curl("kv/%64eleterange", "{'key': 'L2E'}").replace("/v3/", "/v3beta/"));
        expect("You can undo this");
        assertThat(get("/a")).isEmpty();
        undo();
        driver.expect("the undo", () -> get("/a").equals("1"));
    }

    @Test
    void readOnlyTabRejectsWriteThatIsSentAsGet() {
        openDialog(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        assertRejected(curl("kv/put", "{'key':'L2E='}") + " -X GET", "This connection is read-only");
        run(curl("kv/txn", "{'success':[{'requestRange':{'key':'L2E='}}]}"));
        expect("Status 200");
    }

    @Test
    void runsWrappedCommandOnThisClusterAndConfirmsItsWrites() {
        put("/a", "1");
        openDialog(access(ApiVersion.V3));
        String wrapper = "[root@n1 ~]# kubectl --context prod exec etcd-0 -- etcdctl --endpoints 127.0.0.1:2379 ";
        enter(wrapper + "--cacert $CA get /a");
        expect("not in etcd-0 (kubectl)");
        run(wrapper + "del /a");
        assertThat(get("/a")).isEqualTo("1");
        driver.press(KeyCode.ESCAPE);
        run("K=/a; sudo -E etcdctl.exe del $K");
        assertThat(get("/a")).isEmpty();
    }

    @Test
    void rejectsCommandsThatUseFilesOrPrograms() {
        openDialog(access(ApiVersion.V3));
        for (String command : List.of("snapshot save a.db", "-w json snapshot status a.db", "lock a ls", "elect a b")) {
            assertRejected("etcdctl " + command, "does not run here");
        }
        assertRejected("echo etcdctl del /a", "Remove echo");
    }

    @Test
    void limitsSizeOfReadsAndWatches() {
        IntStream.rangeClosed(0, 10_000).forEach(i -> put("/d/" + i, "v"));
        openDialog(access(ApiVersion.V3));
        run("get --prefix ''");
        expect("Only the first 1,000 keys");
        run("get --prefix '' --sort-by modify --limit 1");
        assertThat(text("#run-response")).contains("would load all 10,001 keys");
        run(curl("kv/range", "{" + ALL_KEYS + ",'min_mod_revision':5}"));
        expect("would load all 10,001 keys");
        var _ = cluster.traffic().takeRequests();
        run(curl("kv/range", "{" + ALL_KEYS + "}"));
        expect("at most 1,000 keys");
        assertThat(cluster.traffic().takeRequests())
                .anyMatch(
                        sent -> sent.message().orElse(null) instanceof RangeRequest range && range.getLimit() == 1000);
        run("watch /w");
        put("/w", "1");
        driver.expect("the event", () -> text("#run-response").equals("PUT\n/w\n1\n"));
        driver.click("#run-stop");
        run("watch --prefix /d --rev 1");
        expect("cut at 64 KiB");
        run("del --prefix /d");
        expect("up to 10,001 keys. This cannot be undone.");
    }

    @Test
    void readsFewerKeysWhereValuesAreLarge() {
        IntStream.range(0, 70).forEach(i -> put("/d/" + i, "v".repeat(1 << 19)));
        openDialog(access(ApiVersion.V3));

        run("get --prefix /d --keys-only");
        expect("Only the first 31 keys");
        run("get --prefix /d --sort-by modify --limit 1");
        assertThat(text("#run-response")).contains("would load all 70 keys");
        run("get --prefix /d --limit 64");
        expect("add --limit or --keys-only");
    }

    @Test
    void rangesOfATransactionShareOneSizeLimit() throws Exception {
        IntStream.range(0, 40).forEach(i -> put("/d/" + i, "v".repeat(1 << 19)));
        RequestOp all = RequestOp.newBuilder()
                .setRequestRange(RangeReader.request(ByteRange.ALL))
                .build();
        TxnRequest twice =
                TxnRequest.newBuilder().addSuccess(all).addSuccess(all).build();
        CommandCalls calls = new CommandCalls(((V3Client) cluster.otherClient(ApiVersion.V3)).calls());

        TxnResponse response = calls.send(V3Method.TXN, twice).value();

        assertThat(response.getResponsesList())
                .extracting(op -> op.getResponseRange().getKvsCount())
                .containsExactly(31, 1);
        assertThat(CommandCalls.truncatedAt(twice, response)).containsExactly(31, 1);
    }

    @Test
    void autocompletesKeysAndOmitsPasswordsFromCommandHistory() {
        put("/my app/name", "1");
        openDialog(access(ApiVersion.V3));
        driver.type("get /m");
        driver.press(KeyCode.TAB);
        driver.expect("the directory", () -> text("#run-line").equals("get '/my app/'"));
        driver.press(KeyCode.TAB);
        driver.expect("the key", () -> text("#run-line").equals("get '/my app/name'"));
        driver.press(KeyCode.ENTER);
        expect("Done.");
        run("--user root:secret get a");
        run("user add bob:secret");
        driver.click("#dialog-cancel");
        driver.click("#requests-runCurl");
        driver.press(KeyCode.UP);
        assertThat(text("#run-line")).isEqualTo("get '/my app/name'");
    }

    private String curl(String method, String json) {
        return "curl " + cluster.url() + "/v3/" + method + " -d '" + json.replace('\'', '"') + "'";
    }

    private void openDialog(ConnectionSettings access) {
        open(access);
        driver.open("requests");
        driver.click("#requests-runCurl");
    }

    private void enter(String command) {
        driver.robot().interact(() -> area("#run-line").setText(command));
        driver.settle();
    }

    private void run(String command) {
        enter(command);
        driver.click("#dialog-action");
        driver.settle();
    }

    private void assertRejected(String command, String reason) {
        enter(command);
        expect(reason);
        assertThat(driver.isUsable("#dialog-action")).isFalse();
    }

    private void undo() {
        driver.click("#dialog-cancel");
        driver.robot().interact(() -> driver.workspace().run(ChangesTool.UNDO));
        driver.settle();
    }

    private void expect(String text) {
        driver.expect(text, () -> driver.showsPartly(text));
    }

    private String text(String id) {
        return FxExtension.onFx(() -> area(id).getText());
    }

    private TextArea area(String id) {
        return driver.robot().lookup(id).queryAs(TextArea.class);
    }
}
