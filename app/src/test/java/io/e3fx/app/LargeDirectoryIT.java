package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.exchange.ExchangeTool;
import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.fx.LineFlow;
import io.e3fx.launcher.client.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.control.Label;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.testfx.framework.junit5.Start;

/** A directory of 12,000 keys on real etcd, in the running app. */
@Tag("long")
@EnabledIf("io.e3fx.app.OneMember#isEtcdInstalled")
class LargeDirectoryIT extends V3Window {

    private static final int KEYS = 12_000;
    private static final int PUTS_PER_TXN = 100;

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofEtcdWithoutV2(folder);
    }

    @Test
    void visibleRowsShowValueAndTtlAndAllKeysAreExported() throws Exception {
        fill();
        connect();
        driver.reveal("/big");
        driver.robot().interact(() -> driver.workspace().cluster().keys().open(Key.of("/big")));
        for (String list : List.of("#key-tree", "#directory-table")) {
            driver.await("the first value", () -> texts(list).contains("value 0"));
            driver.await("its TTL", () -> texts(list).stream().anyMatch(text -> text.startsWith("2 h")));
            driver.robot()
                    .interact(() ->
                            driver.robot().lookup(list).<LineFlow<?>>query().scrollBy(Integer.MAX_VALUE));
            driver.await("the last value", () -> texts(list).contains("value " + (KEYS - 1)));
        }
        assertThat(requests("LeaseTimeToLive")).isEqualTo(1);
        assertThat(requests("Txn") - KEYS / PUTS_PER_TXN).isBetween(2L, 12L);

        Path file = folder.resolve("big.json");
        driver.robot().interact(() -> driver.workspace().run(ExchangeTool.EXPORT));
        driver.await("the keys", () -> driver.showsPartly("12,000 keys. Read at revision "));
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#export-place")
                        .queryTextInputControl()
                        .setText(file.toString()));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.await("the file", () -> Files.exists(file));
        assertThat(Files.readAllLines(file)).hasSize(KEYS + 2).endsWith("  \"11999\": \"value 11999\"", "}");
    }

    private void fill() {
        curl().ask("lease/grant", "{\"ID\":7,\"TTL\":9000}");
        for (int first = 0; first < KEYS; first += PUTS_PER_TXN) {
            ask(
                    "txn",
                    IntStream.range(first, first + PUTS_PER_TXN)
                            .mapToObj(i -> "{\"request_put\":{\"key\":\"%s\",\"value\":\"%s\",\"lease\":7}}"
                                    .formatted(V3Curl.base64("/big/%05d".formatted(i)), V3Curl.base64("value " + i)))
                            .collect(Collectors.joining(",", "{\"success\":[", "]}")));
        }
    }

    private List<String> texts(String list) {
        return driver.robot().lookup(list + " .label").queryAllAs(Label.class).stream()
                .map(Label::getText)
                .toList();
    }

    private long requests(String method) {
        Matcher count = Pattern.compile("grpc_server_started_total\\{grpc_method=\"" + method + "\".* (\\d+)")
                .matcher(driver.get(member.url() + "/metrics"));
        assertThat(count.find()).isTrue();
        return Long.parseLong(count.group(1));
    }
}
