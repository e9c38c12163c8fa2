package io.e3fx.app.everyday;

import io.e3fx.app.KitWindow;
import io.e3fx.client.ApiVersion;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** The first start of the app, up to the first value. */
class FirstConnectionTest extends KitWindow {

    @Test
    void typesAnAddressAndReadsAValueTwoDirectoriesDown() {
        put("/blog/title", "Notes");
        put("/shop/cache/ttl", "60");
        put("/shop/db/host", "db.example.com");

        driver.type(cluster.endpoints().getFirst().authority());
        driver.press(KeyCode.ENTER);
        driver.requireLive(ApiVersion.V3);
        driver.click("/shop");
        driver.click("db");
        driver.click("host");

        driver.expect(
                "the value", () -> driver.isUsable("#value") && driver.value().equals("db.example.com"));
    }
}
