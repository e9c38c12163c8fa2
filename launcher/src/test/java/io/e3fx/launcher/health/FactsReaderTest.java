package io.e3fx.launcher.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.maintenance.Maintenance.Errors;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class FactsReaderTest {

    @AutoClose
    private final TestKit kit = new TestKit();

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
