package io.e3fx.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class V3FlagsTest {
    @ParameterizedTest
    @CsvSource({"1, 3600000", "1h30m, 5400000", "1.5s, 1500", "250ms, 250", "+2m, 120000"})
    void parsesPeriodAsHoursOrDuration(String text, long millis) throws Exception {
        assertThat(retention("periodic", text)).isEqualTo(new Retention.Period(Duration.ofMillis(millis)));
    }

    @ParameterizedTest
    @CsvSource({"100, 100", "+5, 5", "007, 7", "9223372036854775807, 9223372036854775807"})
    void parsesRetentionAsRevisionCount(String text, long count) throws Exception {
        assertThat(retention("revision", text)).isEqualTo(new Retention.Revisions(count));
    }

    @ParameterizedTest
    @CsvSource({"periodic, 0", "periodic, 0s", "revision, 0", "periodic, ''", "revision, ''", "'', 0", "'', ''"})
    void zeroRetentionDisablesCompaction(String mode, String text) throws Exception {
        assertThat(retention(mode, text)).isEqualTo(new Retention.Everything());
        assertThat(run(compaction(mode, text)).warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "periodic, x",
        "periodic, -1h",
        "revision, 1h",
        "revision, -1",
        "other, 1",
        "'', 1",
        "revision, 99999999999999999999"
    })
    void unusableRetentionDisablesCompactionWithAWarning(String mode, String text) throws Exception {
        assertThat(retention(mode, text)).isEqualTo(new Retention.Everything());
        assertThat(run(compaction(mode, text)).warnings())
                .singleElement()
                .asString()
                .contains("auto compaction is disabled", "--auto-compaction-");
    }

    /** Auto compaction measures time in nanoseconds, so the period must fit in a long. */
    @ParameterizedTest
    @CsvSource({"999999999999", "9223372036854775807", "99999999999999999999h"})
    void longPeriodDoesNotOverflow(String text) throws Exception {
        assertThat(retention("periodic", text)).isEqualTo(new Retention.Period(Duration.ofNanos(Long.MAX_VALUE)));
    }

    @ParameterizedTest
    @CsvSource({"0", "10485761", "33554432", "9223372036854775807"})
    void maxRequestBytesFlagAcceptsZeroAndHugeValues(long bytes) throws Exception {
        assertThat(api("--max-request-bytes=" + bytes).maxRequestBytes()).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"5s, 5000", "100ms, 100", "99ms, 100", "0, 600000", "-1s, 600000"})
    void acceptsBothProgressIntervalFlagNames(String text, long millis) throws Exception {
        for (String flag : List.of("--watch", "--experimental-watch")) {
            assertThat(api(flag + "-progress-notify-interval=" + text).progressInterval())
                    .hasMillis(millis);
        }
    }

    @Test
    void negativeQuotaMeansUnset() throws Exception {
        assertThat(api("--quota-backend-bytes=-1").quotaBytes()).isZero();
    }

    private static Retention retention(String mode, String text) throws ConfigException {
        return api(compaction(mode, text)).retention();
    }

    private static String[] compaction(String mode, String text) {
        return new String[] {"--auto-compaction-mode=" + mode, "--auto-compaction-retention=" + text};
    }

    private static Invocation.Run run(String... flags) throws ConfigException {
        return (Invocation.Run) Invocation.of(List.of(flags), Map.of());
    }

    private static NodeConfig.V3Api api(String... flags) throws ConfigException {
        return run(flags).config().access().v3Api();
    }
}
