package io.e3fx.launcher.cli.etcdctl.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.v3.rpc.V3Method;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EmbeddedCommandTest {

    @ParameterizedTest
    @ValueSource(strings = {"snapshot save b.db", "snap status b.db", "lock job true", "elect -l vote", "watch -i"})
    void rejectsCommandsThatNeedATerminal(String line) {
        assertThat(preview(line))
                .isInstanceOfSatisfying(
                        EmbeddedCommand.Failed.class,
                        failed ->
                                assertThat(failed.error()).startsWith("Error: ").contains("does not run in the app"));
    }

    /** The app's safeguards depend on the name. */
    @ParameterizedTest
    @CsvSource({
        "compact 3, compaction",
        "--user de:pw lease rev 1, lease revoke",
        "endpoint --cluster st, endpoint status"
    })
    void plansAnAbbreviatedCommandUnderItsFullName(String line, String name) {
        assertThat(preview(line))
                .isInstanceOfSatisfying(
                        EmbeddedCommand.Planned.class,
                        plan -> assertThat(plan.name()).isEqualTo(name));
    }

    @Test
    void previewsAGrantByItsWriteAlthoughItReadsFirst() {
        assertThat(preview("role grant-permission r read a"))
                .isInstanceOfSatisfying(
                        EmbeddedCommand.Planned.class,
                        plan -> assertThat(plan.method()).isEqualTo(V3Method.GRANT_PERMISSION));
    }

    private static EmbeddedCommand.Preview preview(String line) {
        return new EmbeddedCommand(List.of(line.split(" ")), Map.of(), "").preview();
    }
}
