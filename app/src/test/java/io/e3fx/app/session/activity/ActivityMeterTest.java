package io.e3fx.app.session.activity;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.activity.ActivityMeter.Stop;
import io.e3fx.app.session.activity.TopWrites.Row;
import io.e3fx.app.session.activity.WriteCounts.Measure;
import io.e3fx.client.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ActivityMeterTest {

    private record Change(Bytes key, WriteCounts counts) {}

    private ActivityMeter meter = new ActivityMeter(Bytes.EMPTY, '/', false);

    @Test
    void listsExactlyTheTopHundredKeysByEachMeasure() {
        Random random = new Random(1);
        List<Change> all = new ArrayList<>();
        for (int second = 0; second < 25; second++) {
            for (int i = 0; i < 1000; i++) {
                Bytes key = Bytes.of("/k" + (second * 50 + random.nextInt(1 + random.nextInt(5000))));
                int deletes = random.nextInt(2);
                all.add(new Change(key, new WriteCounts(1 - deletes, deletes, 1 + random.nextInt(1000))));
                assertThat(meter.add(key, all.getLast().counts())).isEmpty();
            }
            Map<Bytes, WriteCounts> truth = new HashMap<>();
            for (Change change : all.subList(Math.max(0, all.size() - 10_000), all.size())) {
                truth.merge(change.key(), change.counts(), WriteCounts::plus);
            }

            List<Row> rows = meter.endSecond().keys();

            assertThat(rows)
                    .hasSizeBetween(100, 300)
                    .allMatch(row -> row.counts().equals(truth.get(row.name())));
            for (Measure measure : Measure.values()) {
                assertThat(top(rows.stream().map(Row::counts), measure))
                        .isEqualTo(top(truth.values().stream(), measure));
            }
        }
    }

    @Test
    void idleRowStaysListedForSixtySeconds() {
        assertThat(put("/a", 2)).isEmpty();
        for (int second = 1; second <= 60; second++) {
            Row row = meter.endSecond().keys().getFirst();
            assertThat(row.perSecond(Measure.PUTS)).isEqualTo(second <= 10 ? 1.0 / second : 0);
            assertThat(row.history()).hasSize(second).startsWith(new WriteCounts(1, 0, 2));
        }
        assertThat(meter.endSecond()).isEqualTo(ActivityMeter.Rates.NONE);
    }

    @Test
    void countsWritesForWatchedPrefixAndUpToEightLevelsBelowIt() {
        meter = new ActivityMeter(Bytes.of("a:b:"), ':', false);
        assertThat(put("a:b:1:2:3:4:5:6:7:8:9:key", 1)).isEmpty();

        assertThat(meter.endSecond().prefixes())
                .extracting(row -> row.name().text())
                .hasSize(9)
                .startsWith("a:b:", "a:b:1:")
                .endsWith("a:b:1:2:3:4:5:6:7:8:");
    }

    @Test
    void memoryLimitAppliesPerTimeWindow() {
        String deep = "x".repeat(1 << 20) + "/".repeat(7);
        for (int i = 0; i < 14; i++) {
            endSeconds(i == 7 ? 10 : 0);
            assertThat(put(i % 7 + deep, 1)).isEmpty();
        }
        assertThat(put(deep, 1)).contains(Stop.MEMORY);
    }

    private Optional<Stop> put(String key, int bytes) {
        return meter.add(Bytes.of(key), new WriteCounts(1, 0, bytes));
    }

    private void endSeconds(int count) {
        for (int i = 0; i < count; i++) {
            var _ = meter.endSecond();
        }
    }

    private static List<Long> top(Stream<WriteCounts> counts, Measure measure) {
        return counts.map(each -> each.get(measure))
                .sorted(Comparator.reverseOrder())
                .limit(100)
                .toList();
    }
}
