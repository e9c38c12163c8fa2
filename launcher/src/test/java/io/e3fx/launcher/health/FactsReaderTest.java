package io.e3fx.launcher.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.http.Failover;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Response;
import io.e3fx.client.http.Transport;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.maintenance.Maintenance.Errors;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class FactsReaderTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    @Test
    void metricsAreCompressedOnlyOnRequest() throws Exception {
        TestCluster cluster = kit.cluster();
        Endpoint member = cluster.member("m1").endpoint();

        assertThat(new FactsReader(kit.options(), Optional.empty())
                        .metrics(member)
                        .orElseThrow())
                .contains("\netcd_server_has_leader 1");

        Map<String, String> headers = cluster.traffic().takeRequests().getLast().headers();
        assertThat(encoding(member, headers)).contains("gzip");
        assertThat(encoding(member, Map.of("Accept-Encoding", "br, gzip;q=0.8")))
                .contains("gzip");
        assertThat(encoding(member, Map.of())).isEmpty();
    }

    private Optional<String> encoding(Endpoint member, Map<String, String> headers) throws Exception {
        try (Transport transport = new Transport(kit.options().withHeaders(headers));
                Response response = new Failover(List.of(member), transport, (_, _) -> Optional.empty())
                        .open(Request.get("/metrics"))) {
            return response.headers().firstValue("Content-Encoding");
        }
    }

    @Test
    void readsAlarmsFromHealthWithoutALogin() throws Exception {
        TestCluster cluster = kit.cluster();
        TestMember member = cluster.member("m1");
        cluster.enableAuth();
        FactsReader reader = new FactsReader(kit.options(), Optional.empty());
        assertThat(reader.alarms(member.endpoint())).contains(Errors.NONE);

        cluster.raiseAlarm(member, io.e3fx.node.v3.Alarm.Kind.NOSPACE);
        assertThat(reader.alarms(member.endpoint()).orElseThrow().alarms())
                .containsExactly(new Alarm(Alarm.NO_MEMBER, Alarm.Kind.NOSPACE));

        member.kill();
        assertThat(reader.alarms(member.endpoint())).isEmpty();
    }
}
