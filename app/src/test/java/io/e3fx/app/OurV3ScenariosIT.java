package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.events.EventsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.launcher.client.ApiVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.framework.junit5.Start;

/** On a member of ours. */
class OurV3ScenariosIT extends V3Scenarios {

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofOurs(folder);
    }

    @Test
    void theKeysOfTheV2ApiAreCopiedIntoTheOtherStoreWithTheirTimes() {
        String keys = member.url() + "/v2/keys";
        ProcessDriver.curl("-XPUT", keys + "/old/a", "-d", "value=1");
        ProcessDriver.curl("-XPUT", keys + "/old/in/b", "-d", "value=2", "-d", "ttl=500");
        openPage(ApiVersion.V2);
        driver.await("the directory", () -> driver.shows("/old") && driver.isUsable("#api-v3"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.COPY_TO_OTHER_API));
        driver.await("the plan", () -> driver.showsPartly("Copy 2 keys"));
        driver.click("#dialog-action");
        driver.await("both are there", () -> get("/old/a").equals("1") && isTimed("/old/in/b"));
        driver.await("and shown", () -> driver.shows("/old"));
    }

    @Test
    void aMemberSavesASnapshot() {
        Path file = home.resolve("snapshot.db");
        saveSnapshot(file, "Saved: ");
        assertThat(file).isNotEmptyFile();
    }

    @Test
    void eventsOfTheV2ApiAreListedAsTheyHappen() {
        String keys = member.url() + "/v2/keys";
        openPage(ApiVersion.V2);
        ProcessDriver.curl("-XPUT", keys + "/d/short", "-d", "value=1", "-d", "ttl=1");
        driver.await("the directory", () -> driver.shows("/d"));
        driver.robot().interact(() -> driver.workspace().run(EventsTool.OPEN));
        driver.await("its end", () -> events().equals(List.of("EXPIRED /d/short", "CREATED /d/short")));
        driver.await("since when", () -> driver.showsPartly("The v2 API does not provide earlier events"));
        driver.click("#events-watch");
        ProcessDriver.curl("-XDELETE", keys + "/d?recursive=true");
        driver.await("the directory's end", () -> events().getFirst().equals("DELETED /d"));
        driver.await("it is told", () -> driver.showsPartly("Another client deleted /d"));
    }

    private boolean isTimed(String key) {
        return ask("range", "{\"key\":\"%s\"}".formatted(V3Curl.base64(key))).contains("\"lease\"");
    }
}
