package io.e3fx.app.keys.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitSnapshots;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.lease.Lease;
import io.e3fx.messages.LeaseLeasesRequest;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import java.nio.file.Path;
import java.time.Duration;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** No kind of restore makes a released lock permanent, or takes a key from its holder, unless the user selects that. */
class RestoreLeasesWindowTest extends KitWindow {

    private static final String PERMANENT = "No expiry: its lease is gone";

    @Test
    void timeTravelPreselectsNoKeyThatHasOrHadALease() {
        put("/svc/config", "old");
        long alive = putLeased("/svc/alive", "a");
        cluster.put("/svc/state", "up", alive);
        long lock = putLeased("/svc/lock", "");
        putLeased("/svc/leader", "first");
        put("/svc/plain", "first");
        long revision = cluster.revision();
        cluster.expireLease(lock);
        cluster.delete("/svc/alive");
        cluster.put("/svc/state", "draining", alive);
        put("/svc/config", "new");
        long holder = putLeased("/svc/leader", "second");
        cluster.put("/svc/plain", "second", holder);
        connect();

        previewRestoreOf(revision);

        driver.expect("the default", () -> driver.shows("Restore 1 key, overwriting 1"));
        assertThat(driver.texts()).contains(PERMANENT, "No expiry: replaces a live lease", "Former lease");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the restore", () -> get("/svc/config").equals("old"));
        assertThat(cluster.entry("/svc/lock")).isEmpty();
        assertThat(cluster.entry("/svc/alive")).isEmpty();
        assertThat(get("/svc/state")).isEqualTo("draining");
        assertThat(leaseOf("/svc/leader")).isEqualTo(holder);
        assertThat(leaseOf("/svc/plain")).isEqualTo(holder);
    }

    @Test
    void selectedKeyIsWrittenAsItsRowSaysOrNotAtAll() {
        long ended = putLeased("/svc/ended", "e");
        long ending = putLeased("/svc/ending", "e");
        long revision = cluster.revision();
        cluster.expireLease(ended);
        cluster.delete("/svc/ending");
        connect();
        previewRestoreOf(revision);
        driver.click("#differences-LEASED");
        driver.expect("both", () -> driver.shows("Restore 2 keys"));

        cluster.expireLease(ending);
        driver.click("#dialog-action");

        driver.expect("the report", () -> driver.showsToast("Skipped 1 item"));
        assertThat(leaseOf("/svc/ended")).isZero();
        assertThat(cluster.entry("/svc/ending")).isEmpty();
    }

    @Test
    void checksManyLeasesWithOneRequest() {
        long last = 0;
        for (int i = 0; i < 20; i++) {
            last = putLeased("/svc/" + i, "v");
        }
        long revision = cluster.revision();
        cluster.expireLease(last);
        cluster.deletePrefix("/svc/");
        connect();

        previewRestoreOf(revision);

        driver.expect(
                "the live leases", () -> driver.showsPartly("19 keys are attached to leases that have not expired"));
        assertThat(cluster.traffic().takeRequests().stream().flatMap(request -> request.message().stream()))
                .noneMatch(LeaseTimeToLiveRequest.class::isInstance)
                .filteredOn(LeaseLeasesRequest.class::isInstance)
                .hasSize(1);
    }

    @Test
    void checksEachLeaseOnceForUserWhoMayNotListLeases() throws Exception {
        putLeased("/private", "v");
        long last = 0;
        for (int i = 0; i < 20; i++) {
            last = putLeased("/svc/" + i, "v");
            cluster.put("/svc/also" + i, "v", last);
        }
        long revision = cluster.revision();
        cluster.expireLease(last);
        cluster.deletePrefix("/svc/");
        Credentials user = cluster.addUser("alice", "/svc/");
        Accounts accounts = cluster.otherClient(ApiVersion.V3).accounts().read();
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(user, accounts));

        previewRestoreOf(revision);

        driver.expect(
                "the live leases", () -> driver.showsPartly("38 keys are attached to leases that have not expired"));
        assertThat(cluster.traffic().takeRequests().stream().flatMap(request -> request.message().stream()))
                .filteredOn(LeaseTimeToLiveRequest.class::isInstance)
                .hasSize(20);
    }

    @Test
    void deletedKeysRestoresReleasedLockOnlyIfSelected() {
        put("/svc/config", "c");
        long lock = putLeased("/svc/lock", "l");
        cluster.deletePrefix("/svc/");
        cluster.expireLease(lock);
        connect();

        driver.choose(AppCommand.DELETED);
        driver.expect("the default", () -> driver.shows("Restore 1 key") && driver.showsPartly(PERMANENT));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the restore", () -> get("/svc/config").equals("c"));
        assertThat(cluster.entry("/svc/lock")).isEmpty();

        driver.choose(AppCommand.DELETED);
        driver.expect("no default", () -> driver.showsPartly(PERMANENT) && !driver.isUsable("#dialog-action"));
        driver.robot().clickOn(driver.label("/svc/lock\n" + PERMANENT));
        driver.expect("the warning", () -> driver.showsPartly("will never expire"));
        driver.click("#dialog-action");
        driver.expect("the lock", () -> get("/svc/lock").equals("l"));
        assertThat(leaseOf("/svc/lock")).isZero();
    }

    @Test
    void deletedKeysOmitsReleasedLockWhoseLeaseIsAlive() {
        put("/svc/config", "c");
        long lease = putLeased("/svc/lock", "l");
        cluster.deletePrefix("/svc/");
        connect();

        driver.choose(AppCommand.DELETED);
        driver.click("Restore 1 key");
        driver.expect("the restore", () -> get("/svc/config").equals("c"));
        assertThat(cluster.entry("/svc/lock")).isEmpty();

        driver.choose(AppCommand.DELETED);
        driver.expect("the row", () -> driver.shows("/svc/lock\nFormer lease"));
        driver.robot().clickOn(driver.label("/svc/lock\nFormer lease"));
        driver.click("Restore 1 key");
        driver.expect("the lock", () -> get("/svc/lock").equals("l"));
        assertThat(leaseOf("/svc/lock")).isEqualTo(lease);
    }

    @Test
    void enterInHistoryDoesNotTakeReleasedLockAgain() {
        putLeased("/lock", "held");
        connect();
        driver.reveal("/lock");
        cluster.delete("/lock");
        driver.choose(AppCommand.HISTORY);

        driver.expect("the warning", () -> driver.shows("Restore anyway"));
        driver.press(KeyCode.ENTER);
        assertThat(cluster.entry("/lock")).isEmpty();
    }

    @Test
    void historyWarnsAboutVersionWhoseLeaseIsGone() {
        long lock = putLeased("/lock", "held");
        connect();
        driver.reveal("/lock");
        driver.choose(AppCommand.HISTORY);
        driver.expect("the version", () -> driver.shows("Revision 2: created"));
        driver.press(KeyCode.ESCAPE);
        cluster.expireLease(lock);
        driver.choose(AppCommand.HISTORY);

        driver.expect("the warning", () -> driver.showsPartly("will never expire") && driver.shows("Restore anyway"));
        driver.press(KeyCode.ENTER);
        assertThat(cluster.entry("/lock")).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the restore", () -> get("/lock").equals("held"));
    }

    @Test
    void historyWarnsAboutKeyOnAnotherLeaseAndKeepsThatLease() {
        putLeased("/leader", "first");
        long holder = putLeased("/leader", "second");
        connect();
        driver.reveal("/leader");
        driver.choose(AppCommand.HISTORY);

        driver.expect("the versions", () -> driver.hasFocus("#history-versions"));
        driver.press(KeyCode.DOWN);
        driver.expect("the warning", () -> driver.showsPartly("now attached to lease " + Lease.hexId(holder)));
        driver.click("#dialog-action");
        driver.expect("the restore", () -> get("/leader").equals("first"));
        assertThat(leaseOf("/leader")).isEqualTo(holder);
    }

    @Test
    void editorAsksBeforeRecreatingKeyWithoutItsLease() {
        long lock = putLeased("/lock", "held");
        connect();
        driver.reveal("/lock");
        driver.click("#edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("mine");
        cluster.expireLease(lock);
        driver.click("#editor-notice");
        driver.expect("the banner", () -> driver.shows("Recreate key"));

        driver.robot().clickOn(driver.label("Recreate key"));
        driver.expect("the question", () -> driver.shows("Recreate without a lease"));
        assertThat(cluster.entry("/lock")).isEmpty();
        driver.robot().clickOn(driver.label("Recreate without a lease"));
        driver.expect("the key", () -> get("/lock").equals("mine"));
    }

    @Test
    void undoSkipsKeyWhoseLeaseIsGone() {
        long lock = putLeased("/lock", "held");
        connect();
        driver.reveal("/lock");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
        driver.expect("the delete", () -> cluster.entry("/lock").isEmpty());
        cluster.expireLease(lock);

        driver.choose(ChangesTool.UNDO);

        driver.expect("the reason", () -> driver.showsToast("Its lease has expired or was revoked"));
        assertThat(cluster.entry("/lock")).isEmpty();
    }

    @Test
    void copyFromSnapshotOmitsReleasedLock() throws Exception {
        put("/svc/config", "c");
        long lock = putLeased("/svc/lock", "l");
        Path backup = home.resolve("backup.db");
        KitSnapshots.save(cluster, backup);
        cluster.expireLease(lock);
        cluster.deletePrefix("/svc/");
        connect();
        driver.robot().interact(() -> wiring.window().openSnapshot(backup));
        driver.expect("the snapshot", () -> driver.workspace().isSnapshot());
        driver.reveal("/svc");

        driver.copyToOtherCluster();

        driver.expect("the plan", () -> driver.showsPartly("New lease, 1 h: its lease is gone"));
        driver.click("#dialog-action");
        driver.expect("the copy", () -> get("/svc/config").equals("c"));
        assertThat(cluster.entry("/svc/lock")).isEmpty();
    }

    private long putLeased(String key, String value) {
        long lease = cluster.grantLease(Duration.ofHours(1));
        cluster.put(key, value, lease);
        return lease;
    }

    private long leaseOf(String key) {
        return cluster.entry(key).orElseThrow().lease();
    }

    private void previewRestoreOf(long revision) {
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.enter("#revision", String.valueOf(revision));
        driver.press(KeyCode.ENTER);
        driver.reveal("/svc");
        cluster.traffic().takeRequests();
        driver.click("#revision-restore");
    }
}
