package io.e3fx.launcher.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThresholdsTest {

    private MetricsWindow window = MetricsWindow.EMPTY;
    private Instant now = Instant.EPOCH;

    @ParameterizedTest
    @CsvSource({
        "100,0,0,0,",
        "60,40,0,0,",
        "0,0,0,2,",
        "1000,0,0,5,",
        "40,60,0,0,WARNING",
        "97,0,3,0,WARNING",
        "97,0,0,3,CRITICAL"
    })
    void reportsSlowFsyncsButNotOutliers(int fast, int over16, int over512, int over1024, Finding.Severity expected) {
        scrape(fsyncs(0, 0, 0, 500));
        scrape(fsyncs(fast, over16, over512, 500 + over1024));

        assertThat(check(Signal.FSYNC).map(Finding::severity)).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void interpolatesP99AndDiscardsScrapesFromBeforeRestart() {
        scrape(fsyncs(900, 0, 0, 0));
        scrape(fsyncs(900, 0, 100, 0));
        assertThat(window.value(Signal.FSYNC).orElseThrow()).isBetween(1018.8, 1018.9);

        scrape(fsyncs(5, 0, 0, 0));
        assertThat(window.value(Signal.FSYNC)).isEmpty();
        assertThat(window.scrapes()).hasSize(1);
    }

    @Test
    void turnsCountersIntoRates() {
        scrape("etcd_server_proposals_failed_total 1e+06\netcd_server_slow_apply_total 7");
        scrape(
                "etcd_server_proposals_failed_total 1.00006e+06\netcd_server_slow_apply_total 8\netcd_server_proposals_pending NaN");

        assertThat(check(Signal.FAILED).map(Finding.Slow::worst)).contains(6.0);
        assertThat(window.value(Signal.SLOW_APPLIES)).hasValue(0.1);
        assertThat(check(Signal.SLOW_APPLIES)).isEmpty();
        assertThat(window.value(Signal.PENDING)).isEmpty();
    }

    @Test
    void reportsRepeatedSlowApplies() {
        scrape("etcd_server_slow_apply_total 7");
        scrape("etcd_server_slow_apply_total 10");

        assertThat(check(Signal.SLOW_APPLIES))
                .contains(new Finding.Slow(Signal.SLOW_APPLIES, List.of("m1"), 0.3, Finding.Severity.WARNING));
    }

    @Test
    void reportsSlowWatchersOnlyIfTheyPersist() {
        for (int i = 1; i <= 3; i++) {
            scrape("etcd_debugging_mvcc_slow_watcher_total 2");
            assertThat(check(Signal.SLOW_WATCHERS).isPresent()).isEqualTo(i == 3);
        }
    }

    @Test
    void measuresRoundTripPerPeerAndReportsTheSlowest() {
        scrape("");
        scrape("""
                etcd_network_peer_round_trip_time_seconds_sum{To="a"} 0.5
                etcd_network_peer_round_trip_time_seconds_count{To="a"} 2
                etcd_network_peer_round_trip_time_seconds_sum{To="b"} 0.002
                etcd_network_peer_round_trip_time_seconds_count{To="b"} 2
                """);

        assertThat(window.value(Signal.ROUND_TRIP)).hasValue(250);
        assertThat(window.roundTripMillis("b")).hasValue(1);
    }

    private Optional<Finding.Slow> check(Signal signal) {
        return new Thresholds("m1", window).check(signal);
    }

    private void scrape(String text) {
        now = now.plusSeconds(10);
        window = window.with(Scrape.parse(text, now), Duration.ofMinutes(1));
    }

    private static String fsyncs(int... counts) {
        List<String> bounds = List.of("0.016", "0.512", "1.024", "+Inf");
        return IntStream.range(0, counts.length)
                .mapToObj(i -> Signal.FSYNC.metric() + "{le=\"" + bounds.get(i) + "\"} "
                        + IntStream.of(counts).limit(i + 1).sum())
                .collect(Collectors.joining("\n"));
    }
}
