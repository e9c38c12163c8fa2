package io.e3fx.app.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.testkit.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutageRemediesWindowTest extends KitWindow {

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        return new KitClusterControl(folder, kit.cluster(3), kit.clock());
    }

    @Test
    void keyOpenedWithoutQuorumIsReloaded() {
        cluster = kit.cluster(3);
        put("/a", "one");
        connect();
        cluster.members().subList(1, 3).forEach(TestMember::kill);
        driver.advance(Duration.ofSeconds(5));
        driver.robot()
                .interact(() ->
                        driver.workspace().keys().reveal(access(ApiVersion.V3).path("/a")));
        driver.advance(Duration.ofSeconds(30));
        driver.expect(
                "the error", () -> driver.workspace().editor().stateProperty().get() instanceof EditState.Unreadable);

        cluster.members().subList(1, 3).forEach(TestMember::start);
        driver.advance(Duration.ofSeconds(10));
        driver.expect("the value", () -> driver.value().equals("one"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"access", "leases"})
    void polledPageLosesItsErrorWhenTheClusterReturns(String page) {
        connect();
        cluster.members().getFirst().kill();
        driver.advance(Duration.ofSeconds(1));
        driver.open(page);
        driver.expect("the error", () -> driver.showsPartly("There was no response"));

        cluster.members().getFirst().start();
        driver.advance(Duration.ofSeconds(2));

        driver.expect("the recovery", () -> driver.shows("Live") && !driver.showsPartly("There was no response"));
    }

    @Test
    void losingOneMemberIsNotReportedAsLosingAll() {
        cluster = kit.cluster(3);
        connect();
        cluster.members().getFirst().kill();
        driver.settle();
        for (int i = 0; i < 20; i++) {
            assertThat(driver.showsPartly("There was no response")).isFalse();
            driver.advance(Duration.ofMillis(50));
        }
    }

    @Test
    void failedSaveLosesItsErrorButIsNotRepeated() {
        put("/a", "one");
        connect();
        typeDraft();
        cluster.members().getFirst().kill();
        driver.advance(Duration.ofSeconds(2));
        driver.robot().interact(() -> driver.workspace().editor().save());
        driver.advance(Duration.ofSeconds(15));
        driver.expect("the error", () -> driver.showsPartly("There was no response"));

        cluster.members().getFirst().start();
        driver.advance(Duration.ofSeconds(10));
        driver.expect(
                "the recovery",
                () -> driver.showsPartly("available again") && !driver.showsPartly("There was no response"));
        assertThat(get("/a")).isEqualTo("one");
    }

    @Test
    void toastClosesAfterUndoFromMenu() {
        put("/a", "one");
        connect();
        driver.reveal("/a");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
        driver.expect("the toast", () -> driver.count("#toast-action") == 1);
        driver.robot().interact(() -> driver.workspace().run(ChangesTool.UNDO));
        driver.expect("no toast", () -> get("/a").equals("one") && driver.count("#toast-action") == 0);
    }

    @Test
    void findingAddsAddressesInSameTabAndKeepsDrafts() {
        connectToOneMappedPort();
        typeDraft();
        driver.open("overview");
        driver.click("#edit-connection");
        driver.expect("the focus", () -> driver.isUsable("#dialog-action") && driver.hasFocus("#address"));
        // Home has a field with the same ID.
        var dialog = driver.robot().lookup("#dialog-action").query().getScene();
        String all = cluster.endpoints().stream().map(Endpoint::authority).collect(Collectors.joining(","));
        driver.robot().interact(() -> ((TextField) dialog.getFocusOwner()).setText(all));
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(5));

        driver.expect("all members", () -> driver.showsPartly("3 of 3 up") && driver.isUsable("#members-table"));
        assertThat(wiring.window().clusters()).hasSize(1);
        assertThat(driver.workspace().editor().draftKeys()).hasSize(1);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void memberTableFitsDefaultWindow(boolean isLocal) {
        driver.robot().interact(() -> wiring.window().window().setWidth(1280));
        if (isLocal) {
            startLocal();
        } else {
            connectToOneMappedPort();
        }
        driver.open("overview");
        driver.advance(Duration.ofSeconds(3));
        assertThat(driver.robot()
                        .lookup("#members-table")
                        .lookup((Node node) -> node instanceof Labeled)
                        .queryAllAs(Labeled.class))
                .isNotEmpty()
                .filteredOn(cell -> cell.isTextTruncated() && cell.getContentDisplay() != ContentDisplay.GRAPHIC_ONLY)
                // A long role shortens the IDs, and the URLs at their beginning, which keeps the port.
                .filteredOn(cell -> isLocal || cell.getTextOverrun() != OverrunStyle.LEADING_ELLIPSIS)
                .extracting(Labeled::getText)
                .filteredOn(text -> !text.matches("[0-9a-f]{16}"))
                .isEmpty();
    }

    @Test
    void disabledAddMemberPassesFocusToTable() {
        startLocal();
        driver.open("overview");
        driver.tabTo("#add-member");
        driver.robot().interact(() -> driver.workspace().members().actions().execute(new ClusterCommand.Kill("m2")));
        driver.advance(Duration.ofSeconds(3));
        assertThat(driver.hasFocus("#members-table")).isTrue();
        assertThat(driver.showsPartly("can join only")).isFalse();
    }

    private void startLocal() {
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
    }

    private void connectToOneMappedPort() {
        cluster = kit.cluster(3);
        put("/a", "one");
        cluster.members().forEach(member -> member.listenAt(kit.freeEndpoint()));
        open(ConnectionSettings.of(List.of(cluster.members().getFirst().endpoint()))
                .with(ApiVersion.V3));
        driver.advance(Duration.ofSeconds(5));
    }

    private void typeDraft() {
        driver.reveal("/a");
        driver.robot().interact(() -> {
            driver.workspace().editor().edit();
            driver.workspace().editor().type(Bytes.of("two"));
        });
    }
}
