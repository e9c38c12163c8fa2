package io.e3fx.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdDefectTest {
    @ParameterizedTest
    @CsvSource({
        "3.3.27,false",
        "3.4.22,false",
        "3.4.23,true",
        "3.5.0,false",
        "3.5.6,false",
        "3.5.7,true",
        "3.6.0-alpha.0,false",
        "3.6.0,true",
        "3.10.0,true",
        "'',false"
    })
    void eachReleaseLineHasItsOwnFix(String version, boolean isFixed) {
        assertThat(EtcdDefect.READ_ONLY_TXN_PANICS.isFixedIn(version)).isEqualTo(isFixed);
    }

    @ParameterizedTest
    @CsvSource({
        "3.4.3,false",
        "3.5.2,false",
        "3.5.3,true",
        "3.5.4,true",
        "3.5.4-k3s1,true",
        "3.5.5,false",
        "3.5.30,false"
    })
    void listingAlarmsIsUnsafeInTwoReleases(String version, boolean isUnsafe) {
        assertThat(EtcdDefect.isAlarmListUnsafeIn(version)).isEqualTo(isUnsafe);
    }

    @Test
    void aDeniedStatusProvesTheFixOnlyForOneMemberOnOneConnection() {
        Endpoint address = Endpoint.parse("http://etcd.invalid");
        MemberVersions versions = new MemberVersions();
        versions.denied(address);
        versions.responded(address, 1);
        assertThat(versions.needsStatus(address)).isFalse();
        assertThat(versions.isFixedAt(address, EtcdDefect.READ_ONLY_TXN_PANICS)).isTrue();
        assertThat(versions.isFixedAt(address, EtcdDefect.UPDATE_PROMOTES_LEARNER))
                .isFalse();

        versions.lost(address);
        assertThat(versions.isFixedAt(address, EtcdDefect.READ_ONLY_TXN_PANICS)).isFalse();

        versions.denied(address);
        versions.responded(address, 2);
        assertThat(versions.isFixedAt(address, EtcdDefect.READ_ONLY_TXN_PANICS)).isFalse();
    }

    @Test
    void everyMemberBehindAnAddressNeedsTheFix() {
        Endpoint balancer = Endpoint.parse("http://balancer.invalid");
        MemberVersions versions = new MemberVersions();
        versions.reported(balancer, 1, "3.5.30");
        versions.responded(balancer, 2);
        assertThat(versions.needsStatus(balancer)).isTrue();
        assertThat(versions.isFixedAt(balancer, EtcdDefect.READ_ONLY_TXN_PANICS))
                .isFalse();

        versions.reported(balancer, 2, "3.5.0");
        assertThat(versions.isFixedAt(balancer, EtcdDefect.READ_ONLY_TXN_PANICS))
                .isFalse();

        versions.reported(balancer, 2, "3.5.30");
        assertThat(versions.isFixedAt(balancer, EtcdDefect.READ_ONLY_TXN_PANICS))
                .isTrue();
    }
}
