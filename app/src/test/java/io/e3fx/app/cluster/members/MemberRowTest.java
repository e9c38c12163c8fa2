package io.e3fx.app.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.members.ObservedMembers;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.launcher.health.MemberCertificates;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.health.MetricsWindow;
import io.e3fx.launcher.health.ProcessHistory;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MemberRowTest {

    @Test
    void showsQuotaPercentageOnlyIfQuotaIsKnown() {
        assertThat(database(OptionalLong.of(4096))).isEqualTo("1.0 KiB of 4.0 KiB (25%)");
        assertThat(database(OptionalLong.empty())).isEqualTo("1.0 KiB, quota unknown");
        assertThat(database(OptionalLong.of(Long.MAX_VALUE))).isEqualTo("1.0 KiB, quota disabled");
    }

    private static String database(OptionalLong quota) {
        OptionalLong none = OptionalLong.empty();
        var status =
                new Maintenance.Status("3.5.30", 1024, 512, none, false, Maintenance.Errors.NONE, Optional.empty());
        var member = ObservedMembers.of(
                "1",
                "m1",
                Optional.empty(),
                ObservedState.LEADER,
                none,
                none,
                none,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.of(status));
        Texts texts = Texts.load();
        return new MemberRow(
                        member,
                        false,
                        MemberAppearance.of(member, texts),
                        none,
                        Optional.of(new MemberFacts(
                                quota,
                                MemberCertificates.NONE,
                                MetricsWindow.EMPTY,
                                ProcessHistory.EMPTY,
                                MemberFacts.Presence.RESPONDING)),
                        texts)
                .database();
    }
}
