package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.KitDriver;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextInputControl;
import javafx.stage.Stage;
import javafx.stage.Window;

/** Starts an action, agrees to each of its dialogs, and checks against the cluster's traffic that it asked first, and once. */
record ProductionUser(KitDriver driver, TestCluster cluster, Map<String, String> inputs) {

    enum Outcome {
        ASKED,
        TYPED_WORD
    }

    /** Enough for a form, its preview and a warning. */
    private static final int MAX_CLICKS = 3;

    /** Every other method counts as a write, so that a new one is not overlooked. */
    private static final Set<String> READS = Set.of(
            "GET",
            "HEAD",
            "Range",
            "Watch",
            "Status",
            "MemberList",
            "HashKV",
            "Snapshot",
            "LeaseLeases",
            "LeaseTimeToLive",
            "Authenticate",
            "AuthStatus",
            "UserList",
            "UserGet",
            "RoleList",
            "RoleGet");

    Outcome perform(String what, Runnable action) {
        start(what, action);
        Outcome outcome = agree(what);
        closeDialogs();
        return outcome;
    }

    void startAndCancel(String what, Runnable action) {
        start(what, action);
        closeDialogs();
    }

    /** Also finds a late write of the previous action, and one of the test's preparation in the window. */
    private void start(String what, Runnable action) {
        action.run();
        assertThat(takeWrites()).as("%s, before any question", what).isEmpty();
    }

    private void closeDialogs() {
        driver.robot().interact(() -> {
            for (Window window : List.copyOf(Window.getWindows()).reversed()) {
                boolean isMain = window instanceof Stage stage && stage.getOwner() == null;
                if (!isMain) {
                    window.hide();
                }
            }
        });
    }

    private Outcome agree(String what) {
        Optional<Stage> question = Optional.empty();
        Outcome outcome = Outcome.ASKED;
        for (int clicks = 0; clicks < MAX_CLICKS && !driver.dialogs().isEmpty(); clicks++) {
            Stage dialog = driver.dialogs().getLast();
            inputs.forEach((field, text) -> fill(dialog, field, text));
            if (!(find(dialog, "#dialog-action").orElse(null) instanceof Button action)) {
                break;
            }
            assertThat(driver.texts())
                    .as("%s declares its impact", what)
                    .doesNotContain(Texts.load().get("production.undeclared"));
            if (namesProduction(dialog)) {
                assertThat(question.orElse(dialog)).as("%s asks once", what).isSameAs(dialog);
                question = Optional.of(dialog);
            }
            if (find(dialog, "#production-word").isPresent()) {
                driver.robot().interact(action::fire);
                assertThat(takeWrites()).as("%s, without the word", what).isEmpty();
                fill(dialog, "#production-word", "production");
                outcome = Outcome.TYPED_WORD;
            }
            driver.robot().interact(action::fire);
            if (!takeWrites().isEmpty()) {
                assertThat(question).as("%s names production", what).isPresent();
                assertThat(driver.dialogs())
                        .as("%s asks once", what)
                        .filteredOn(ProductionUser::namesProduction)
                        .isSubsetOf(dialog);
                return outcome;
            }
        }
        throw new AssertionError(what + " wrote nothing; the window shows " + driver.texts());
    }

    private static boolean namesProduction(Stage dialog) {
        return FxExtension.onFx(dialog::getTitle).matches(".* this change (to|in) production .*")
                || find(dialog, "#production-line").isPresent();
    }

    private void fill(Stage dialog, String field, String text) {
        if (find(dialog, field).orElse(null) instanceof TextInputControl input
                && !text.equals(FxExtension.onFx(input::getText))) {
            driver.robot().interact(() -> input.setText(text));
        }
    }

    private static Optional<Node> find(Stage dialog, String query) {
        return FxExtension.onFx(() -> Optional.ofNullable(dialog.getScene().lookup(query))
                .filter(node -> Driver.isShown(node) && !node.isDisabled()));
    }

    private List<String> takeWrites() {
        driver.advance(Duration.ofMillis(500));
        return cluster.traffic().takeRequests().stream()
                .filter(ProductionUser::isWrite)
                .map(SentRequest::method)
                .toList();
    }

    static boolean isWrite(SentRequest request) {
        return switch (request.message().orElse(null)) {
            case TxnRequest _ -> !request.isReadOnlyTxn();
            case AlarmRequest alarm -> alarm.getAction() != AlarmRequest.AlarmAction.GET;
            case null, default -> !READS.contains(request.method());
        };
    }
}
