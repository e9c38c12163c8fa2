package io.e3fx.app.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.transport.Environment;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AvailabilityWindowTest extends KitWindow {

    private static final List<AppCommand> WRITES = List.of(
            AppCommand.NEW_KEY,
            AppCommand.IMPORT,
            AppCommand.WRITE,
            AppCommand.DUPLICATE,
            AppCommand.RENAME,
            AppCommand.TTL,
            AppCommand.DELETE);

    @BeforeEach
    void putKeys() {
        put("/app/a", "first");
        put("/app/a", "second");
        put("/app/gone", "1");
        cluster.delete("/app/gone");
    }

    @Test
    void corruptAlarmDisablesWrites() {
        connect();
        driver.reveal("/app/a");
        assertThat(enabledWrites()).isEqualTo(WRITES);
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.CORRUPT);
        assertThat(enabledWrites()).isEmpty();
    }

    @Test
    void emptyClusterSuggestsAKeyOnlyIfOneCanBeCreated() {
        cluster.delete("/app/a");
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.expect("no suggestion", () -> driver.shows("No keys yet") && !driver.showsPartly("Create a key"));

        driver.choose(AppCommand.ALLOW_CHANGES);
        driver.expect("the suggestion", () -> driver.showsPartly("Create a key"));
    }

    @Test
    void rejectedPasswordDisablesWrites() {
        cluster.enableAuth();
        var access = access(ApiVersion.V3).withCredentials(new Credentials("root", "outdated"), Accounts.UNKNOWN);
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.advance(Duration.ofSeconds(5));
        driver.expect("the banner", () -> driver.showsPartly("Sign in to root@"));
        // Dismiss the password prompt.
        driver.press(KeyCode.ESCAPE);
        assertThat(enabledWrites()).isEmpty();
        driver.press(KeyCode.SHORTCUT, KeyCode.N);
        driver.expect("the reason", () -> driver.showsToast("Sign in first"));
    }

    /** A local cluster that restarts with auth rejects the old page, which is replaced once the start has ended. */
    @Test
    void pageBehindTheProgressOfAStartAsksForNoPassword() {
        open(access(ApiVersion.V3));
        ClusterPages pages =
                driver.robot().lookup(ClusterPages.class::isInstance).query();
        driver.robot().interact(() -> pages.cover(new Pane()));

        cluster.enableAuth();
        driver.advance(Duration.ofSeconds(15));
        assertThat(driver.isUsable("#accounts-password")).isFalse();

        driver.robot().interact(pages::uncover);
        driver.advance(Duration.ofSeconds(2));
        driver.expect("the prompt", () -> driver.isUsable("#accounts-password"));
    }

    @Test
    void enablesWritesAndRestoreOnlyWithWritePermission() {
        Credentials reader = cluster.addUser("reader");
        cluster.grant("reader", V3Permission.Type.READ, "/app/");
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(reader, Accounts.UNKNOWN));
        driver.reveal("/app/a");
        assertThat(enabledWrites()).isEmpty();
        expectRestore(false);

        cluster.grant("reader", V3Permission.Type.READWRITE, "/other/");
        driver.choose(AppCommand.REFRESH);
        assertThat(enabledWrites()).contains(AppCommand.IMPORT);
        expectRestore(false);

        cluster.grant("reader", V3Permission.Type.READWRITE, "/app/");
        driver.choose(AppCommand.REFRESH);
        assertThat(enabledWrites()).isEqualTo(WRITES);
        expectRestore(true);
    }

    @Test
    void protectKeysCommandReenablesKubernetesGuard() {
        put("/registry/secrets/default/web", "k8s:enc:aescbc:v1:key1:data");
        connect();
        driver.reveal("/app/a");
        assertThat(enabledWrites()).isEmpty();
        driver.choose(AppCommand.ALLOW_CHANGES);
        driver.click("#dialog-action");
        assertThat(enabledWrites()).isEqualTo(WRITES);
        driver.choose(AppCommand.PROTECT_KEYS);
        assertThat(enabledWrites()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/app", "/app/a"})
    void deleteDialogSaysThatUndoMustWaitUntilNospaceIsDisarmed(String path) {
        connect();
        driver.reveal(path);
        driver.choose(AppCommand.DELETE);
        driver.expect("the promise", () -> driver.showsPartly("You can undo this."));
        driver.click("#dialog-cancel");
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        driver.advance(Duration.ofSeconds(2));
        driver.choose(AppCommand.DELETE);
        driver.expect("the condition", () -> driver.showsPartly("only after the NOSPACE alarm is disarmed"));
        assertThat(driver.showsPartly("You can undo this.")).isFalse();
    }

    @Test
    void nospaceAllowsAnUndoThatOnlyDeletes() {
        connect();
        driver.reveal("/app/a");
        driver.choose(AppCommand.DUPLICATE);
        driver.advance(Duration.ofSeconds(2));
        driver.click("#dialog-action");
        driver.expect("the copy", () -> cluster.entries().size() == 2);
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        driver.advance(Duration.ofSeconds(2));
        assertThat(driver.menuItem(ChangesTool.UNDO).isDisable()).isFalse();

        driver.open("changes");
        driver.click("#changes-undo");

        driver.expect("no copy", () -> cluster.entries().size() == 1);
        assertThat(driver.menuItem(ChangesTool.REDO).isDisable()).isTrue();
        assertThat(driver.isUsable("#changes-redo")).isFalse();
    }

    @Test
    void writesStayEnabledBehindProxyThatRejectsWatchesAndMemberLists() {
        cluster.putV2("/a", "1");
        Environment proxy = new Environment(
                kit.clock(),
                Optional.of(new KeysOnlyProxy(kit.environment().network().orElseThrow())));
        driver.robot()
                .interact(() -> wiring.window().openRemote(access(ApiVersion.V2).withEnvironment(proxy)));
        driver.advance(Duration.ofSeconds(20));
        driver.expect("no watch", () -> !driver.shows("Live"));
        assertThat(enabledWrites()).contains(AppCommand.NEW_KEY);

        cluster.member("m1").kill();
        driver.advance(Duration.ofSeconds(20));
        assertThat(enabledWrites()).isEmpty();
    }

    @Test
    void alarmThatWasDisarmedDoesNotBlockCopyToHiddenKeyspace() {
        cluster.putV2("/old", "1");
        connect();
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        assertThat(enabledWrites()).doesNotContain(AppCommand.NEW_KEY);
        driver.choose(AppCommand.OTHER_API);
        driver.advance(Duration.ofSeconds(2));
        cluster.commit(new V3Request.Disarm(cluster.member("m1").id().value(), Alarm.Kind.NOSPACE));

        driver.copyToOtherApi();
        driver.click("#dialog-action");

        driver.expect("the copy", () -> get("/old").equals("1"));
    }

    @Test
    void largeDeleteKeepsOnlyTheKeyThatWasModifiedSince() {
        for (int i = 0; i <= 10_000; i++) {
            put("/large/d/" + i, "1");
        }
        connect();
        driver.reveal("/large");
        driver.choose(AppCommand.DELETE);
        driver.advance(Duration.ofSeconds(2));
        driver.expect("the count", () -> driver.shows("Delete 10,001 keys"));
        put("/large/d/0", "2");
        driver.click("#dialog-action");
        driver.expect("the reason", () -> driver.showsToast("modified by another client"));
        assertThat(cluster.entries()).hasSize(2);
        assertThat(get("/large/d/0")).isEqualTo("2");
    }

    @Test
    void timelineAndMemberChipBothShowUnresponsiveMember() {
        cluster = kit.cluster(3);
        connect();
        driver.open("timeline");
        driver.advance(Duration.ofSeconds(2));
        cluster.member("m3").listenAt(kit.freeEndpoint());
        driver.advance(Duration.ofSeconds(10));
        driver.expect("an amber chip", () -> driver.count(".member-chip.degraded") == 1);
        driver.expect("the event", () -> driver.showsPartly("m3: Not responding"));
    }

    @Test
    void disablesNextAndRestoreButtonsAtNewestRevision() {
        List<String> buttons = List.of("#revision-next", "#revision-restore");
        connect();
        driver.reveal("/app/a");
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.expect("the bar", () -> driver.showsPartly("Drag the slider"));
        assertThat(buttons).noneMatch(driver::isUsable);

        put("/app/a", "third");
        driver.expect("both buttons", () -> buttons.stream().allMatch(driver::isUsable));
    }

    @Test
    void disablesMemberComparisonOnlyWhenNoMemberResponds() {
        cluster = kit.cluster(3);
        connect();
        cluster.member("m2").kill();
        cluster.member("m3").kill();
        driver.advance(Duration.ofSeconds(20));
        assertThat(driver.menuItem(MemberComparisonTool.OPEN).isDisable()).isFalse();

        cluster.member("m1").kill();
        driver.advance(Duration.ofSeconds(20));
        assertThat(driver.menuItem(MemberComparisonTool.OPEN).isDisable()).isTrue();
    }

    @Test
    void permanentKeyHasNoTtlToRemove() {
        connect();
        driver.reveal("/app/a");
        driver.choose(AppCommand.TTL);
        driver.expect("the dialog", () -> driver.isUsable("#ttl-dialog-set"));
        assertThat(driver.isUsable("#ttl-dialog-remove")).isFalse();
    }

    @Test
    void showsCurrentTtlDuringAConflict() {
        cluster.put("/app/a", "leased", cluster.grantLease(Duration.ofMinutes(10)));
        startDraft();
        driver.openTtl();
        driver.expect("the TTL", () -> driver.isUsable("#ttl-remove"));

        put("/app/a", "theirs");
        driver.expect("no TTL", () -> driver.shows("No expiry") && !driver.isUsable("#ttl-remove"));

        cluster.delete("/app/a");
        driver.expect("no key", () -> driver.count("#ttl-set") == 0);
    }

    @Test
    void draftDisablesDeleteButtonAndMenuItemUntilSaved() {
        startDraft();
        assertThat(enabledWrites()).doesNotContain(AppCommand.DELETE);
        assertThat(driver.isUsable("#delete")).isFalse();

        driver.click("#save");
        assertThat(enabledWrites()).contains(AppCommand.DELETE);
        assertThat(driver.isUsable("#delete")).isTrue();
    }

    private void startDraft() {
        connect();
        driver.reveal("/app/a");
        driver.click("#edit");
        driver.type("mine");
    }

    private void expectRestore(boolean isPermitted) {
        for (AppCommand dialog : List.of(AppCommand.HISTORY, AppCommand.DELETED)) {
            driver.choose(dialog);
            driver.advance(Duration.ofSeconds(5));
            driver.press(KeyCode.DOWN);
            driver.expect(
                    dialog + " restores: " + isPermitted,
                    () -> driver.isUsable("#dialog-action") == isPermitted
                            && driver.count("#dialog-denial") == (isPermitted ? 0 : 1));
            driver.click("#dialog-cancel");
        }
    }

    private List<AppCommand> enabledWrites() {
        driver.advance(Duration.ofSeconds(2));
        return WRITES.stream()
                .filter(command -> !driver.menuItem(command).isDisable())
                .toList();
    }
}
