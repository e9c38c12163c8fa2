package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.CURL;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static io.e3fx.testkit.ExternalProgram.IP;
import static io.e3fx.testkit.ExternalProgram.UNSHARE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.e3fx.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code --listen} with real clients in a container. The host and the container are network namespaces that the
 * test creates, so nothing listens on the machine's own addresses.
 */
@Tag("long")
@Timeout(300)
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs Linux namespaces")
@Needs({CURL, ETCDCTL, IP, UNSHARE})
class ListenIT {
    /** Links the host (10.99.0.1, fd99::1) to a container, in which {@code inside} runs a command. */
    private static final String NETWORK = """
            set -e
            export PATH="$PATH:/usr/sbin:/sbin" no_proxy='*' NO_PROXY='*'
            cd "$E3FX_HOME" && touch net && unshare --net=net true
            inside() { nsenter --net=net "$@"; }
            ip link set lo up
            ip link add name host type veth peer name guest netns ./net
            ip address add 10.99.0.1/24 dev host
            ip address add fd99::1/64 dev host nodad
            ip link set host up
            inside ip address add 10.99.0.2/24 dev guest
            inside ip address add fd99::2/64 dev guest nodad
            inside ip link set guest up
            set +e
            code() { "$@" -gs -o /dev/null -w '%{http_code}'; }
            """;

    @TempDir
    private Path home;

    @BeforeEach
    void needsNamespaces() throws Exception {
        assumeThat(run("").status()).as("unprivileged namespaces are available").isZero();
    }

    @Test
    void containerReachesOnlyTheClientApiOfEveryMember() throws Exception {
        String output = run("""
                "$@" up -d -m 1 --listen fd99::1 --server-tls --auth || exit
                "$@" add
                eval "$("$@" env)"
                echo "urls=$E3FX_LISTEN_ENDPOINTS key=${ETCDCTL_KEY-none}"
                ctl="etcdctl --dial-timeout 30s --command-timeout 30s"
                curl="curl --cacert $ETCDCTL_CACERT" url='https://[fd99::1]:2379'
                token="Authorization: Bearer $(cat clusters/default/etcd1.etcd/member/admin-token)"
                export ETCDCTL_ENDPOINTS="$E3FX_LISTEN_ENDPOINTS"
                echo "put=$(inside $ctl put a 1)"
                inside $ctl member list | grep etcd2
                inside env -u ETCDCTL_USER $ctl get a 2>&1 | tail -1
                unset ETCDCTL_ENDPOINTS
                echo "guest=$(code inside $curl "$url/v2/keys/")"
                echo "token=$(code inside $curl -H "$token" "$url/e3fx/v1/admin/faults")"
                echo "root=$(code inside $curl -u "$ETCDCTL_USER" "$url/e3fx/v1/admin/faults")"
                echo "members=$(code inside $curl -H "$token" -XDELETE "$url/v2/members/1")"
                echo "local=$(code $curl -H "$token" https://127.0.0.1:2379/e3fx/v1/admin/faults)"
                inside curl -gs 'https://[fd99::1]:2380'; echo "peer=$?"
                echo "warnings=$("$@" status | grep -c anyone)"
                $ctl auth disable
                "$@" status
                "$@" up -d --listen 127.0.0.1
                "$@" down
                ip address delete fd99::1/64 dev host
                "$@" up -d; echo "up=$?"
                "$@" down
                """).out();

        assertThat(output)
                .containsSubsequence(
                        "Also listening on https://[fd99::1]:2379",
                        "urls=https://[fd99::1]:2379,https://[fd99::1]:22379 key=none",
                        "put=OK",
                        "etcd2, https://127.0.0.1:22380, https://[fd99::1]:22379",
                        "user name is empty",
                        "guest=401",
                        "token=403",
                        "root=403",
                        "members=401",
                        "local=200",
                        "peer=7",
                        "warnings=0",
                        "auth was disabled, so anyone who reaches fd99::1 can read and change data",
                        "before you change --listen",
                        "cannot listen on fd99::1: this machine does not have that address",
                        "up=1");
    }

    @Test
    void wildcardKeepsHostChecksAndServesTheAdminApiOnlyOnLoopback() throws Exception {
        Files.writeString(home.resolve("suite"), """
                port=${E3FX_LISTEN_ENDPOINTS##*:}
                token="Authorization: Bearer $(cat "$E3FX_HOME/clusters/default/etcd1.etcd/member/admin-token")"
                code() { "$@" -s -o /dev/null -w '%{http_code}'; }
                curl="nsenter --net=net curl --resolve host.docker.internal:$port:10.99.0.1"
                echo "put=$(code $curl "$E3FX_LISTEN_ENDPOINTS/v2/keys/a" -XPUT -d value=1)"
                echo "rebound=$(code curl -H 'Host: rebound.test' "$ETCDCTL_ENDPOINTS/version")"
                echo "token=$(code $curl -H "$token" -H 'Host: 127.0.0.1' "$E3FX_LISTEN_ENDPOINTS/e3fx/v1/admin/faults")"
                echo "local=$(code curl -H "$token" "$ETCDCTL_ENDPOINTS/e3fx/v1/admin/faults")"
                $curl -s "$E3FX_LISTEN_ENDPOINTS/v2/machines"; echo
                $curl -s "http://10.99.0.1:${E3FX_CONTROL_URL##*:}"; echo "control=$?"
                """);

        assertThat(run("\"$@\" run -m 1 --listen 0.0.0.0 --insecure -- sh -u suite")
                        .out())
                .containsSubsequence(
                        "put=201",
                        "rebound=421",
                        "token=403",
                        "local=200",
                        "http://host.docker.internal:",
                        "control=7");
    }

    /** Runs a script on the host, with e3fx as {@code "$@"}. */
    private CommandRun run(String script) throws Exception {
        return CommandProcess.runWithin(List.of(UNSHARE.path(), "-Urnm", "sh", "-c", NETWORK + script, "sh"), home);
    }
}
