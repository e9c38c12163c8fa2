package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.TestMember;
import java.nio.file.Files;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The production mark belongs to a cluster, not to the address that was typed. */
class ProductionWindowTest extends KitWindow {

    @BeforeEach
    void startThreeMembers() {
        cluster = kit.cluster(3);
        put("/app/one", "1");
        put("/app/two", "2");
    }

    @Test
    void anotherMemberIsMarkedOnBothPagesAndUnmarksTheCluster() {
        open(at(member(0)).with(WriteCaution.PRODUCTION));
        open(at(member(1)));

        driver.expect("the mark", this::isMarked);
        deleteDirectory();
        driver.expect("the confirmation", () -> driver.hasFocus("#production-word"));
        driver.press(KeyCode.ESCAPE);
        driver.press(KeyCode.ESCAPE);
        driver.switchTo(ApiVersion.V2);
        driver.expect("the mark in v2", this::isMarked);

        driver.choose(AppCommand.PRODUCTION);
        driver.expect("no mark", this::isOrdinary);
        open(at(member(0)));
        driver.expect("no mark at the first address", this::isOrdinary);
    }

    @Test
    void recognizesClusterAfterRestartWhileTheMarkedMemberIsDown() throws Throwable {
        open(at(member(2)).with(ApiVersion.V2).with(WriteCaution.PRODUCTION));
        driver.expect("the mark", this::isMarked);
        restart(() -> member(2).kill());

        open(at(member(1)));

        driver.expect("the mark", this::isMarked);
    }

    @Test
    void recognizesConnectionThatAnEarlierReleaseSavedAndNeverOpened() throws Throwable {
        restartWithSavedProduction();
        open(at(member(1)));
        driver.expect("the mark", this::isMarked);

        driver.choose(AppCommand.PRODUCTION);

        driver.expect("the notice", () -> isOrdinary() && driver.showsToast("orders is still marked"));
        open(at(member(2)));
        driver.expect("the mark at another address", this::isMarked);
    }

    @Test
    void bulkChangeNeedsConfirmationUntilTheMembersAreKnown() throws Throwable {
        restartWithSavedProduction();
        Hold members = cluster.traffic()
                .holdNextResponse(request -> request.message().orElse(null) instanceof MemberListRequest);
        driver.robot().interact(() -> wiring.window().openRemote(at(member(1))));
        driver.settle();

        deleteDirectory();

        driver.expect("the confirmation", () -> driver.showsPartly("not yet known whether"));
        members.release();
    }

    @Test
    void offersTheMarkAtAMappedPortAndRemembersIt() throws Throwable {
        open(at(member(0)).with(WriteCaution.PRODUCTION));
        driver.expect("the mark", this::isMarked);
        cluster.members().forEach(member -> member.listenAt(kit.freeEndpoint()));
        open(at(member(1)));
        driver.expect("the offer", () -> isOffered() && !isMarked());
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        deleteDirectory();
        driver.expect("the confirmation", () -> driver.hasFocus("#production-word"));
        driver.press(KeyCode.ESCAPE);
        driver.press(KeyCode.ESCAPE);

        driver.click("#production-accept");

        driver.expect("the mark", () -> isMarked() && !isOffered());
        restart(() -> {});
        open(at(member(1)));
        driver.expect("the mark after a restart", this::isMarked);
    }

    @Test
    void twinIsAskedAboutOnceAndAnotherClusterNever() throws Throwable {
        open(at(member(0)).with(WriteCaution.PRODUCTION));
        driver.expect("the mark", this::isMarked);
        open(at(kit.cluster().members().getFirst()));
        driver.expect("another cluster", this::isOrdinary);
        TestMember twin = cluster.twin().members().getFirst();
        open(at(twin));
        driver.expect("the offer", () -> isOffered() && !isMarked());

        driver.click("#production-decline");

        restart(() -> {});
        open(at(twin));
        driver.expect("the answer", this::isOrdinary);
        open(at(member(1)));
        driver.expect("production", this::isMarked);
    }

    @Test
    void saveInAnUnansweredTwinDoesNotCallItProduction() {
        open(at(member(0)).with(WriteCaution.PRODUCTION));
        driver.expect("the mark", this::isMarked);
        cluster = cluster.twin();
        put("/app/one", "1");
        open(at(member(0)));
        driver.expect("the offer", this::isOffered);
        driver.reveal("/app/one");
        driver.click("#edit");
        driver.type("0");

        driver.click("#save");

        driver.expect("the doubt", () -> driver.shows("This may be a production cluster."));
        assertThat(driver.texts()).noneMatch(text -> text.contains("to production"));
        assertThat(get("/app/one")).isEqualTo("1");
        driver.click("#dialog-action");
        assertThat(get("/app/one")).contains("0");
    }

    private void restartWithSavedProduction() throws Throwable {
        String settings = """
                {"version":2,"connections":[{"name":"orders","kind":"production","addresses":"%s"}]}""";
        restart(() -> Files.writeString(
                home.resolve("settings.json"),
                settings.formatted(member(0).endpoint().authority())));
    }

    private TestMember member(int index) {
        return cluster.members().get(index);
    }

    private ConnectionSettings at(TestMember member) {
        return ConnectionSettings.of(List.of(member.endpoint()))
                .with(ApiVersion.V3)
                .withEnvironment(kit.environment());
    }

    private void deleteDirectory() {
        driver.reveal("/app");
        driver.choose(AppCommand.DELETE);
        driver.click("#dialog-action");
    }

    private boolean isMarked() {
        return driver.workspace().getPseudoClassStates().contains(PseudoClass.getPseudoClass("production"));
    }

    private boolean isOffered() {
        return driver.isUsable("#production-accept");
    }

    private boolean isOrdinary() {
        return !isMarked() && !isOffered();
    }
}
