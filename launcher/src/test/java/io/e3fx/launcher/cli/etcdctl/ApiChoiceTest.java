package io.e3fx.launcher.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.FakeMember;
import io.e3fx.launcher.cli.CommandRun;
import io.e3fx.launcher.cli.etcdctl.v2.FakeGrpcMember;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@code etcdctl} and {@code ctl} choose between the v2 and v3 APIs. */
class ApiChoiceTest {

    private static final String NODE =
            "{\"action\":\"get\",\"node\":{\"key\":\"/put\",\"value\":\"v2\",\"modifiedIndex\":1,\"createdIndex\":1}}";

    private FakeGrpcMember member;

    @BeforeEach
    void start() throws IOException {
        member = new FakeGrpcMember();
    }

    @AfterEach
    void stop() {
        member.close();
    }

    @ParameterizedTest
    @CsvSource({
        "etcdctl --endpoints URL get a --command-timeout 30s, KV/Range",
        "ctl --endpoints URL --command-timeout 30s put a b, KV/Put",
        "ctl put a b --endpoints=URL --command-timeout=30s, KV/Put",
        "ctl -C URL --no-sync -o json --total-timeout 30s del a, KV/DeleteRange",
        "ctl -peers=URL -w json -total-timeout 30s member promote 1, Cluster/MemberPromote",
        "ctl -C URL -u ann:secret --total-timeout 30s put a b, Auth/Authenticate"
    })
    void defaultsToV3IfApiVariableIsUnset(String line, String firstCall) {
        var _ = run(Map.of("ETCDCTL_DIAL_TIMEOUT", "30s"), line.replace("URL", member.endpoint()));

        assertThat(member.calls()).extracting(FakeGrpcMember.Call::method).startsWith(firstCall);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ETCDCTL_ENDPOINTS", "ETCDCTL_ENDPOINT", "ETCDCTL_PEERS"})
    void v3OnlyCommandHonoursV2EndpointVariables(String variable) {
        assertThat(run(
                        Map.of("ETCDCTL_API", "2", variable, member.endpoint()),
                        "ctl --timeout 30s --total-timeout 30s put a b"))
                .isEqualTo(new CommandRun(0, "OK\n", ""));
    }

    @ParameterizedTest
    @CsvSource({"ctl, ''", "etcdctl, 2", "etcdctl, ''", "etcdctl, 3", "ctl, 3"})
    void v2EndpointsFlagSelectsV2(String name, String api) throws IOException {
        try (FakeMember v2 = new FakeMember((_, out) -> FakeMember.write(out, 200, "application/json", "", NODE))) {
            assertThat(run(
                            Map.of("ETCDCTL_API", api),
                            name + " --timeout 30s --total-timeout 30s --no-sync -C " + v2.endpoint() + " get put"))
                    .isEqualTo(new CommandRun(0, "v2\n", ""));
        }
    }

    @ParameterizedTest
    @CsvSource({"ann:secret, ''", "ann, secret"})
    void peersFlagRunsV2OnlyCommandWithV3Variables(String user, String password) throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        try (FakeMember v2 = new FakeMember((request, out) -> {
            requests.add(request.toString());
            FakeMember.write(out, 200, "application/json", "", NODE);
        })) {
            Map<String, String> shell = Map.of(
                    "ETCDCTL_API",
                    "3",
                    "ETCDCTL_ENDPOINTS",
                    v2.endpoint().toString(),
                    "ETCDCTL_USER",
                    user,
                    "ETCDCTL_PASSWORD",
                    password);

            CommandRun ls =
                    run(shell, "ctl --timeout 30s --total-timeout 30s --no-sync -C " + v2.endpoint() + " ls /put");

            assertThat(ls).isEqualTo(new CommandRun(0, "/put\n", ""));
            assertThat(requests).singleElement().asString().contains("Basic YW5uOnNlY3JldA==");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"set /a 1", "--no-sync rm /a", "ls", "set -- /a -h"})
    void ctlRejectsV2OnlyCommandIfVariableSelectsV3(String line) {
        CommandRun run = run(Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", member.endpoint()), "ctl " + line);

        run.assertStatus(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).hasLineCount(1).contains("is a v2 command", "e3fx env --api 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ctl set --help", "ctl set -h", "help ctl set"})
    void v2OnlyCommandHasHelpIfVariableSelectsV3(String line) {
        assertThat(run(Map.of("ETCDCTL_API", "3"), line)).isEqualTo(run(Map.of(), "ctl set --help"));
    }

    @ParameterizedTest
    @CsvSource({
        "ctl put ls set, KV/Put",
        "ctl --hex get ls, KV/Range",
        "ctl --user ls --password set get a, Auth/Authenticate",
        "etcdctl put -- -C --peers, KV/Put",
        "etcdctl -C URL put a b, KV/Put",
        "etcdctl -C URL get --prefix a, KV/Range"
    })
    void staysInV3DespiteV2Words(String line, String firstCall) {
        Map<String, String> shell = Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", member.endpoint());

        var _ = run(CommandRun.untimedVariables(shell), line.replace("URL", member.endpoint()));

        assertThat(member.calls()).extracting(FakeGrpcMember.Call::method).startsWith(firstCall);
    }

    @Test
    void saysOnATerminalThatItChoseV3() {
        String[] put = {
            "ctl", "put", "a", "b", "--endpoints=" + member.endpoint(), "--dial-timeout=30s", "--command-timeout=30s"
        };

        assertThat(CommandRun.onTerminal(Map.of(), "", put))
                .isEqualTo(new CommandRun(0, "OK\n", V3Fallback.NOTE + "\n"));
        assertThat(CommandRun.onTerminal(Map.of("ETCDCTL_API", "3"), "", put).err())
                .isEmpty();
        assertThat(CommandRun.of(Map.of(), put).err()).isEmpty();
    }

    @Test
    void acceptsThePrefixOfAV3OnlyCommand() {
        assertThat(run(Map.of(), "ctl compact").err()).startsWith("Error: compaction command needs 1 argument");
    }

    @Test
    void reportsUnsupportedV3Command() {
        assertThat(run(Map.of(), "ctl check perf").err()).startsWith("Error: check is not supported by e3fx");
    }

    @Test
    void helpUsesInvokedProgramName() {
        assertThat(run(Map.of(), "etcdctl put --help").out())
                .startsWith("Usage: e3fx etcdctl put ")
                .isEqualTo(run(Map.of(), "help etcdctl put").out());
        assertThat(run(Map.of(), "etcdctl --help")).isEqualTo(run(Map.of(), "help etcdctl"));
        assertThat(run(Map.of(), "ctl put --help").out()).startsWith("Usage: e3fx ctl put ");
    }

    private static CommandRun run(Map<String, String> environment, String line) {
        return CommandRun.of(environment, line.split(" "));
    }
}
