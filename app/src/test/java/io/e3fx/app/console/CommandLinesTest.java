package io.e3fx.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.ReceivedChange;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.Button;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;

/** Tests the lines that Run command adds to My changes. */
class CommandLinesTest extends KitWindow {

    @Test
    void transactionListsOnlyTheBranchThatRan() {
        cluster.put("/orders", "many");
        open(access(ApiVersion.V3));

        run("txn\nvalue(\"/orders\") = \"few\"\n\ndel /orders\n\nput /attempt one");
        run("txn\nvalue(\"/orders\") = \"few\"\n\ndel /orders\n\ndel /missing");
        cluster.traffic().dropNextRequest(SentRequest::isWrite);
        run("put /lost one");

        assertThat(copiedLines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("txn", "/attempt", "Applied"),
                        line -> assertThat(line).contains("txn /missing", "Not changed"),
                        line -> assertThat(line).contains("put /lost", "Unknown"))
                .noneMatch(line -> line.contains("/orders"));
    }

    @Test
    void grantNamesTheLeaseThatTheClusterHasChosen() {
        open(access(ApiVersion.V3));

        String typed = run("lease grant 60").split(" ")[1];
        String sent = run("curl " + cluster.url() + "/v3/lease/grant -d '{\"TTL\":60}'");

        long id = Long.parseLong(sent.replaceFirst("(?s).*\"ID\":\\s*\"(\\d+)\".*", "$1"));
        assertThat(copiedLines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("lease grant " + typed),
                        line -> assertThat(line).contains("/v3/lease/grant", Long.toHexString(id)));
    }

    @Test
    void accountCommandsNameTheAccessAndNoPassword() {
        open(access(ApiVersion.V3));

        run("role add audit");
        run("role grant-permission audit read /a /c");
        run("role grant-permission audit --from-key write /d");
        run("role grant-permission nobody --prefix readwrite /e/");
        run("user add root:classified");
        run("curl -XPUT " + cluster.url()
                + "/v2/auth/users/eve -d '{\"user\":\"eve\",\"Password\":\"classified\",\"roles\":[\"root\"]}'");
        run("auth enable");
        driver.advance(Duration.ofSeconds(3));
        driver.expect("the prompt", () -> driver.isUsable("#accounts-password"));
        driver.cancel(driver.dialogs().getLast());

        assertThat(String.join("\n", copiedLines()))
                .containsSubsequence(
                        "audit read [/a, /c)  Applied",
                        "audit write [/d, …)  Applied",
                        "nobody readwrite /e/…  Failed",
                        "PUT /v2/auth/users/eve {\"roles\":[\"root\"]}",
                        "/v3/auth/user/grant root root; auth enable  Applied")
                .doesNotContain("classified");
    }

    /** Returns the response. */
    private String run(String command) {
        driver.choose(RequestsTool.RUN);
        driver.expect(command, () -> driver.isUsable("#run-line"));
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#run-line")
                        .queryTextInputControl()
                        .setText(command));
        driver.click("#dialog-action");
        driver.settle();
        if (driver.dialogs().size() > 1) {
            Stage question = driver.dialogs().getLast();
            driver.robot().interact(() -> ((Button) question.getScene().lookup("#dialog-action")).fire());
        }
        driver.advance(Duration.ofSeconds(1));
        String response = FxExtension.onFx(() ->
                driver.robot().lookup("#run-response").queryTextInputControl().getText());
        driver.click("#dialog-cancel");
        return response;
    }

    private List<String> copiedLines() {
        return ReceivedChange.copyList(driver);
    }
}
