package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import org.junit.jupiter.api.Test;

class RequestsPaneTest extends KitWindow {

    @Test
    void runsCurlCommandAfterProductionConfirmationAndLogsIt() {
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        driver.open("requests");
        driver.click("#requests-runCurl");
        assertThat(driver.isUsable("#dialog-action")).isFalse();
        driver.enter("#run-line", "curl " + cluster.url() + "/v3/kv/put -d '{\"key\":\"L2E=\",\"value\":\"MQ==\"}'");
        driver.click("#dialog-action");
        assertThat(get("/a")).isEmpty();
        driver.type("production\n");
        driver.expect("the response", () -> driver.isUsable("#run-answer"));
        assertThat(get("/a")).isEqualTo("1");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-cancel");
        driver.enter("#requests-filter", "kv/put");
        assertThat(driver.count("#requests-table .table-row-cell:filled")).isOne();
    }
}
