package io.e3fx.app.connect;

import static io.e3fx.app.paste.ConnectionOption.CACERT;
import static io.e3fx.app.paste.ConnectionOption.ENDPOINTS;
import static io.e3fx.app.paste.ConnectionOption.PASSWORD;
import static io.e3fx.app.paste.ConnectionOption.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.paste.PastedScript;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PastedConnectionTest {

    private static final String INNER = "etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/pki/ca.crt member list";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdctl --endpoints=a:1,b:2 --cacert '/my ca' get key --user me:p:w | awk $1",
                "$ sudo -u etcd /bin/etcdctl --endpoints a:1 \\\r\n --endpoints b:2 --cacert=/my\\ ca --user me --password p:w",
                "root@n1:~# etcdctl -C a:1,b:2 --ca-file '/my ca' -u me:p:w ls",
                "# it's prod\nexport ETCDCTL_ENDPOINTS=a:1,b:2; ETCDCTL_CACERT='/my ca'\nETCDCTL_USER=x && etcdctl --user=me:p:w",
                "kubectl --user k exec p -- sh -c \"ETCDCTL_USER=me:p:w etcdctl --endpoints a:1,b:2 --cacert '/my ca'\"",
                "docker exec -e ETCDCTL_USER=me:p:w --env=ETCDCTL_ENDPOINTS=a:1,b:2 -ite 'ETCDCTL_CACERT=/my ca' etcd etcdctl get a",
                "alias e='etcdctl --endpoints a:1,b:2 --cacert \"/my ca\" --user me:p:w'",
                "etcdctl --endpoints a:1,b:2 --cacert '/my ca' --user me:p:w put -- --key v\netcdctl --endpoints c:3",
                "A=a\nB=b:2\nE=$A:1,${B}\nO=\"--endpoints $E --user me:p:w\"\netcdctl $O --cacert \"/my ca\" snapshot save etcd-$(date +%F).db",
                "cp etcdctl /usr/bin\nfor i in 1 2; do\n  etcdctl --endpoints a:1,b:2 \\ \n --cacert '/my ca' --user me:p:w get $i\ndone\nit's (output",
                "--endpoints\u00a0a:1,b:2 --cacert '/my ca' --user me:p:w",
                "PS C:\\> $env:ETCDCTL_USER = 'me:p:w'\nPS C:\\> & \"C:\\Program Files\\etcdctl.exe\" `\n>> --endpoints a:1,b:2 --cacert '/my ca'",
                "C:\\etcd>set EP2=b:2\nC:\\etcd>etcdctl.exe --endpoints a:1,%EP2% ^\n --cacert \"/my ca\" --user me:p:w",
                "# export ETCDCTL_ENDPOINTS=a:1,b:2 ETCDCTL_USER=me:p:w\n# export ETCDCTL_CACERT='/my ca'"
            })
    void findsConnectionOptionsInCommandsAndVariables(String text) throws Exception {
        assertThat(PastedScript.isCommand(text)).isTrue();
        assertThat(PastedConnection.parse(text).options())
                .isEqualTo(Map.of(ENDPOINTS, "a:1,b:2", CACERT, "/my ca", USER, "me", PASSWORD, "p:w"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "% ",
                "# ",
                "> ",
                "[root@n1 ~]# ",
                "[root@n1 ~]#",
                "core@vm ~ $ ",
                "me@mac ~ % ",
                "(venv) me@n1:~/src (main)$ ",
                "sh-4.4# ",
                "/ # ",
                "n1:~ # ",
                "controlplane $ ",
                "I have no name!@etcd-0:/opt$ ",
                "PS C:\\Users\\me> .\\",
                "sudo -E ",
                "sudo -iu etcd env A=b timeout 5 ",
                "watch -n 1 ",
                "docker run -d -p 2379:2379 etcd\n",
                "docker exec -it etcd sh\nexit\n"
            })
    void skipsPromptsAndLocalWrappers(String prefix) throws Exception {
        PastedConnection pasted = PastedConnection.parse(prefix + INNER);

        assertThat(pasted.options()).isEqualTo(Map.of(ENDPOINTS, "https://127.0.0.1:2379", CACERT, "/pki/ca.crt"));
        assertThat(pasted.hasRoute()).isFalse();
        assertThat(pasted.notes()).hasSize(prefix.contains("@") ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
            kubectl --context prod exec etcd-0 -- %s => kubectl --context prod port-forward etcd-0
            kubectl exec -it etcd-cp -n kube-system -c etcd -- sh -c "ETCDCTL_API=3 %s" => kubectl -n kube-system port-forward etcd-cp
            export KUBECONFIG=/k; k exec sts/etcd -- %s | jq . => KUBECONFIG=/k kubectl port-forward sts/etcd
            sudo k3s kubectl exec p -- %s => sudo -n k3s kubectl port-forward p
            oc rsh -n openshift-etcd -c etcdctl etcd-m0 %s => oc -n openshift-etcd port-forward etcd-m0
            $ oc rsh --namespace=x etcd-m0%nsh-4.4# %s => oc --namespace=x port-forward etcd-m0
            ~# oc exec p -- \\%n  %s~ => oc port-forward p
            """)
    void offersTunnelToPod(String wrapper, String tunnel) throws Exception {
        PastedConnection pasted = PastedConnection.parse(wrapper.formatted(INNER));

        assertThat(pasted.tunnel()).isEqualTo(tunnel + " 12379:2379");
        assertThat(pasted.options()).containsEntry(ENDPOINTS, "https://127.0.0.1:12379");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker exec -e ETCDCTL_API=3 etcd %s",
                "docker -H tcp://n1 container exec -it $(docker ps -qf \"name=etcd\") /bin/sh -c '%s'",
                "docker compose -f a.yml exec -T etcd %s",
                "docker-compose exec etcd %s",
                "podman exec -l %s",
                "docker run --rm --net host -v /a:/a etcd:3 %s",
                "sudo crictl --runtime-endpoint unix:///a.sock exec $ID %s",
                "ssh n1 sudo crictl exec 1f %s",
                "ssh n1 kubectl exec p -- %s",
                "kubectl exec etcd-$(hostname) -- %s",
                "kubectl -n <namespace> exec p -- %s",
                "kubectl --token t exec p -- %s",
                "kubectl $K exec p -- %s",
                "$KUBECTL exec p -- %s",
                "kubectl run c --image etcd -- %s",
                "oc debug node/m0%nchroot /host%n%s",
                "docker exec -it etcd bash%n%s",
                "# docker exec -it etcd sh%n/ # %s",
                "ssh -t n1 'docker exec -it etcd sh'%n%s",
                "docker exec -i etcd sh <<EOF%n%s%nEOF",
                "alias etcdctl='docker exec etcd etcdctl'%n%s",
                "minikube ssh -- %s",
                "# vagrant ssh%n$ %s",
                "# any tool \\%n %s",
                "n1 >>> kubectl -n a --context b exec p -- sh%n%s",
                "vagrant ssh%n%s",
                "gcloud compute ssh n1 --command='%s'",
                "ansible etcd -a '%s'",
                "nsenter -t 1 -n %s",
                "ctr t exec --exec-id 1 etcd %s",
                "Invoke-Command n1 { %s }",
                "docker exec etcd etcdctl%n  --endpoints 127.0.0.1:2379"
            })
    void leavesAddressEmptyIfCommandRunsElsewhere(String wrapper) throws Exception {
        for (String inner : List.of(
                INNER,
                "etcdctl member list",
                "etcdctl --endpoints :2379 get a",
                "etcdctl --endpoints a:1,localhost:1 get a")) {
            String text = wrapper.formatted(inner);
            PastedConnection pasted = PastedConnection.parse(text);

            assertThat(PastedScript.isCommand(text)).isTrue();
            assertThat(pasted.options().getOrDefault(ENDPOINTS, "")).as(text).isEmpty();
            assertThat(pasted.tunnel()).isEmpty();
            assertThat(pasted.hasRoute()).as(text).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdctl --endpoints=$E",
                "etcdctl --endpoints=<ip>:2379",
                "etcdctl $TLS --endpoints a:1 get k",
                "etcdctl --key 'a",
                "etcdctl --key",
                "etcdctl -d example.com",
                "ssh $NODE etcdctl get k",
                "ssh -J a b etcdctl get k",
                "ssh -i $KEY b etcdctl get k",
                "ssh -i one -i two b etcdctl get k",
                "ssh a ssh b etcdctl get k"
            })
    void rejectsUnknownOptionsJumpHostsAndSrvDiscovery(String text) {
        assertThatThrownBy(() -> PastedConnection.parse(text)).isInstanceOf(ConnectForm.InvalidFieldException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssh -p 22 me@n1 etcdctl get ssh",
                        "ssh -t -lme n1 -p22 -- 'sudo etcdctl --endpoints 127.0.0.1:2379 get a'",
                "/usr/bin/ssh ssh://me@n1:22 etcdctl get a",
                        "export ETCDCTL_ENDPOINTS=here:1\nssh me@n1 -p 22\nsudo -i\netcdctl get a",
                "ssh -tp 22 me@n1 'sudo -i'\netcdctl get a"
            })
    void findsHostOfEnclosingSshCommand(String text) throws Exception {
        assertThat(PastedConnection.parse(text))
                .isEqualTo(
                        new PastedConnection(Map.of(ENDPOINTS, "127.0.0.1:2379"), true, "me@n1:22", "", "", List.of()));
    }

    @Test
    void doesNotTreatPlainAddressesAsCommand() {
        assertThat(PastedScript.isCommand("http://etcdctl:2379, etcdctl , ssh , b"))
                .isFalse();
    }
}
