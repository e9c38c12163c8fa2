package io.e3fx.node.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.InMemoryNode;
import io.e3fx.node.RawClient;
import io.e3fx.node.RawClient.Response;
import io.e3fx.node.WireTest;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code /e3fx/v1/admin/faults} and {@code /e3fx/v1/admin/clock}. */
final class AdminFaultsWireTest extends WireTest {
    private static final String FAULTS = "/e3fx/v1/admin/faults";
    private static final String CLOCK = "/e3fx/v1/admin/clock";
    private static final String TOKEN = "Authorization: Bearer " + InMemoryNode.TOKEN;
    private static final String NONE = "{\"faults\":[],\"clockShiftMillis\":0}";

    @Test
    void injectsListsAndClearsFaults() throws IOException {
        assertThat(client.send("GET", FAULTS, TOKEN).response().body()).isEqualTo(NONE);

        request("POST", FAULTS + "?effect=drop&lastingMillis=60000");
        request("POST", FAULTS + "?effect=refuse&peer=ABC&direction=in&lastingMillis=60000");
        Response shown = request("POST", FAULTS + "?effect=delay&delayMillis=20&direction=out&lastingMillis=1000");

        assertThat(shown.status()).isEqualTo(200);
        assertThat(shown.body())
                .matches("\\{\"faults\":\\["
                        + "\\{\"effect\":\"drop\",\"direction\":\"both\",\"remainingMillis\":5\\d{4}},"
                        + "\\{\"effect\":\"refuse\",\"peer\":\"abc\",\"direction\":\"in\",\"remainingMillis\":5\\d{4}},"
                        + "\\{\"effect\":\"delay\",\"delayMillis\":20,\"direction\":\"out\",\"remainingMillis\":\\d{1,3}}"
                        + "],\"clockShiftMillis\":0}");
        assertThat(request("DELETE", FAULTS).body()).isEqualTo(NONE);
        assertThat(node.faults().traffic().active()).isEmpty();
    }

    @Test
    void setsAndClearsClockSkew() throws IOException {
        assertThat(request("POST", CLOCK + "?shiftMillis=-90000").body())
                .isEqualTo("{\"faults\":[],\"clockShiftMillis\":-90000}");
        assertThat(request("POST", CLOCK + "?shiftMillis=0").body()).isEqualTo(NONE);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
                    faults?lastingMillis=5, 'effect must be drop, delay or refuse'
                    faults?effect=explode&lastingMillis=5, 'effect must be drop, delay or refuse'
                    faults?effect=drop, lastingMillis must be a number from 1 to 3600000
                    faults?effect=drop&lastingMillis=0, lastingMillis must be a number from 1 to 3600000
                    faults?effect=drop&lastingMillis=3600001, lastingMillis must be a number from 1 to 3600000
                    faults?effect=drop&lastingMillis=9999999999999999999, lastingMillis must be a number from 1 to 3600000
                    faults?effect=delay&lastingMillis=5, delayMillis must be a number from 1 to 60000
                    faults?effect=delay&delayMillis=60001&lastingMillis=5, delayMillis must be a number from 1 to 60000
                    faults?effect=drop&direction=up&lastingMillis=5, 'direction must be in, out or both'
                    faults?effect=drop&peer=x&lastingMillis=5, peer must be a member ID
                    faults?effect=drop&peer=%zz&lastingMillis=5, invalid query string
                    clock, shiftMillis must be a number from -31622400000 to 31622400000
                    clock?shiftMillis=x, shiftMillis must be a number from -31622400000 to 31622400000
                    """)
    void invalidRequestChangesNothing(String request, String message) throws IOException {
        Response response = request("POST", "/e3fx/v1/admin/" + request);
        assertThat(response.status()).isEqualTo(400);
        assertThat(response.body()).isEqualTo("{\"message\":\"" + message + "\"}");
        assertThat(request("GET", FAULTS).body()).isEqualTo(NONE);
    }

    @Test
    void requiresTokenAndAllowedMethod() throws IOException {
        assertThat(client.send("POST", CLOCK + "?shiftMillis=5").response().status())
                .isEqualTo(401);
        assertThat(client.send("DELETE", FAULTS).response().status()).isEqualTo(401);
        assertThat(request("PUT", FAULTS).status()).isEqualTo(405);
        assertThat(request("GET", CLOCK).status()).isEqualTo(405);
    }

    @Test
    void rejectsRequestsWhenFaultInjectionIsDisabled() throws IOException {
        try (InMemoryNode usual = InMemoryNode.startWithoutFaults();
                RawClient other = new RawClient(usual.port())) {
            for (String path : new String[] {FAULTS, CLOCK + "?shiftMillis=5"}) {
                Response response = other.send("POST", path, TOKEN).response();
                assertThat(response.status()).isEqualTo(409);
                assertThat(response.body())
                        .isEqualTo("{\"message\":\"this member was started without --fault-injection\"}");
            }
        }
    }

    private Response request(String method, String target) throws IOException {
        return client.send(method, target, TOKEN).response();
    }
}
