package io.e3fx.app.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.session.FakeAccounts;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.testkit.VirtualScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
class AccountsViewTest {

    @AutoClose
    private final VirtualScheduler clock = new VirtualScheduler();

    private final FakeAccounts cluster = new FakeAccounts();
    private final List<Action> requested = new ArrayList<>();
    private AccountsViewModel model;
    private AccountsView view;

    @Start
    void start(Stage stage) throws Exception {
        for (AccountChange change : List.of(
                new AccountChange.AddUser(new Credentials("root", "x")),
                new AccountChange.AddUser(new Credentials("bob", "x")),
                new AccountChange.AddRole("root"),
                new AccountChange.AddRole("editors"),
                new AccountChange.GrantPermission(
                        "editors", new Permission(new Keys.Prefix(Bytes.of("/app/")), Access.READ_WRITE)),
                new AccountChange.GrantRole("root", "root"),
                new AccountChange.GrantRole("bob", "editors"),
                new AccountChange.Enable())) {
            cluster.apply(change);
        }
        Texts texts = Texts.load();
        // Delayed polls wait on a separate thread.
        model = new AccountsViewModel(
                cluster.accounts("root"), new Background(clock.executor("test"), FxExtension.mailbox(clock)));
        view = new AccountsView(model, texts, new FailureMessages(texts), requested::add);
        stage.setScene(new Scene(view, 1100, 600));
        stage.show();
    }

    @AfterEach
    void close(FxRobot robot) {
        robot.interact(view::close);
    }

    @Test
    void showsEffectivePermissionsAndFullAccessForRoot(FxRobot robot) throws Exception {
        expect(robot, "#accounts-roles", "Full access");
        expect(robot, "#accounts-users", "bob");
        robot.clickOn("bob");
        assertThat(robot.lookup("#accounts-granted").queryListView().getItems())
                .containsExactly("Read and write: /app/* (role editors)");
    }

    @Test
    void listsUserRolesAndRolePermissions(FxRobot robot) throws Exception {
        expect(robot, "#accounts-users", "bob");
        assertThat(robot.lookup("#accounts-roles").queryTableView().getItems()).hasSize(2);
        assertThat(robot.lookup("/app/*").tryQuery()).isPresent();
        robot.clickOn("bob").clickOn("#accounts-SET_ROLES");
        assertThat(requested).containsExactly(Action.SET_ROLES);
    }

    @Test
    void disablesUnavailableActionsAndExplainsWhy(FxRobot robot) throws Exception {
        expect(robot, "#accounts-users", "bob");
        robot.clickOn("bob");
        assertThat(robot.lookup("#accounts-remark").queryLabeled().isVisible()).isFalse();
        robot.interact(() -> model.select(model.selectionProperty()
                .get()
                .accounts()
                .orElseThrow()
                .user("root")
                .orElseThrow()));
        assertThat(robot.lookup("#accounts-REMOVE_USER").query().isDisabled()).isTrue();
        assertThat(robot.lookup("#accounts-remark").queryLabeled().getText())
                .contains("The root user cannot be deleted");
        robot.interact(() -> model.setReadOnly(true));
        assertThat(robot.lookup("#accounts-ADD_USER").query().isDisabled()).isTrue();
        assertThat(robot.lookup("#accounts-remark").queryLabeled().getText()).contains("read-only");
    }

    @Test
    void showsChangesAndKeepsSelection(FxRobot robot) throws Exception {
        expect(robot, "#accounts-users", "bob");
        robot.clickOn("bob");
        List<Optional<?>> ends = new ArrayList<>();
        robot.interact(() -> model.apply(
                List.of(new AccountChange.GrantRole("bob", "root")),
                () -> ends.add(Optional.empty()),
                failure -> ends.add(Optional.of(failure))));
        expect(robot, "#accounts-users", "editors, root");
        assertThat(ends).containsExactly(Optional.empty());
        assertThat(robot.lookup("#accounts-SET_ROLES").query().isDisabled()).isFalse();
    }

    private void expect(FxRobot robot, String table, String text) {
        clock.settle();
        assertThat(robot.from(robot.lookup(table)).lookup(text).tryQuery()).isPresent();
    }
}
