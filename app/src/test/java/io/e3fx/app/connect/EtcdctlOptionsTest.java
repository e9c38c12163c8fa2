package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.connect.EtcdctlOptions.Option;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdctlOptionsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdctl --endpoints=a:1,b:2 --cacert '/my ca' get key --user me:p:w | awk $1",
                "$ sudo -u etcd /bin/etcdctl --endpoints a:1 \\\r\n --endpoints b:2 --cacert=/my\\ ca --user me --password p:w",
                "root@n1:~# etcdctl -C a:1,b:2 --ca-file '/my ca' -u me:p:w ls",
                "# it's prod\nexport ETCDCTL_ENDPOINTS=a:1,b:2; ETCDCTL_CACERT='/my ca'\nETCDCTL_USER=x && etcdctl --user=me:p:w",
                "kubectl --user k exec p -- sh -c \"ETCDCTL_USER=me:p:w etcdctl --endpoints a:1,b:2 --cacert '/my ca'\"",
                "alias e='etcdctl --endpoints a:1,b:2 --cacert \"/my ca\" --user me:p:w'",
                "etcdctl --endpoints a:1,b:2 --cacert '/my ca' --user me:p:w put -- --key v\netcdctl --endpoints c:3"
            })
    void findsConnectionOptionsInCommandsAndVariables(String text) throws Exception {
        assertThat(EtcdctlOptions.isCommand(text)).isTrue();
        assertThat(EtcdctlOptions.parse(text))
                .isEqualTo(Map.of(
                        Option.ENDPOINTS,
                        "a:1,b:2",
                        Option.CACERT,
                        "/my ca",
                        Option.USER,
                        "me",
                        Option.PASSWORD,
                        "p:w"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcdctl --endpoints=$E", "etcdctl --key 'a", "etcdctl --key", "etcdctl -d example.com"})
    void rejectsVariableExpansionIncompleteInputAndSrvDiscovery(String text) {
        assertThatThrownBy(() -> EtcdctlOptions.parse(text)).isInstanceOf(ConnectForm.InvalidFieldException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssh -p 22 me@n1 etcdctl get ssh",
                "ssh -t -lme n1 -p22 -- 'sudo etcdctl --endpoints 127.0.0.1:2379 get a'",
                "/usr/bin/ssh ssh://me@n1:22 etcdctl get a"
            })
    void findsHostOfEnclosingSshCommand(String text) throws Exception {
        assertThat(EtcdctlOptions.parse(text))
                .isEqualTo(Map.of(Option.SSH, "me@n1:22", Option.ENDPOINTS, "127.0.0.1:2379"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh -J a b etcdctl get k", "ssh a ssh b etcdctl get k"})
    void rejectsJumpHosts(String text) {
        assertThatThrownBy(() -> EtcdctlOptions.parse(text)).hasMessageStartingWith("ssh ");
    }

    @Test
    void doesNotTreatPlainAddressesAsCommand() {
        assertThat(EtcdctlOptions.isCommand("http://etcdctl:2379, etcdctl , b")).isFalse();
    }
}
