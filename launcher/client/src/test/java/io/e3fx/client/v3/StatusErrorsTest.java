package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.maintenance.Maintenance.Errors;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusErrorsTest {

    @Test
    void readsAlarmsAsEtcdWordsThemAndKeepsEveryOtherError() {
        Errors errors = Errors.parse(List.of(
                "etcdserver: no leader",
                "alarm:CORRUPT ",
                "memberID:18446744073709551615 alarm:NOSPACE ",
                "memberID:10  alarm:CORRUPT",
                "memberID:10 alarm:3 ",
                "etcdserver: something new"));

        assertThat(errors.alarms())
                .containsExactly(
                        new Alarm(Alarm.NO_MEMBER, Alarm.Kind.CORRUPT),
                        new Alarm("ffffffffffffffff", Alarm.Kind.NOSPACE),
                        new Alarm("a", Alarm.Kind.CORRUPT));
        assertThat(errors.unknown()).containsExactly("memberID:10 alarm:3", "etcdserver: something new");
    }
}
