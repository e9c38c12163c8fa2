package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.config.Retention;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AutoCompactionTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void newestRevisionsAreKeptWithATenthMore() {
        AutoCompaction compaction = new AutoCompaction(new Retention.Revisions(100));

        assertThat(compaction.due(109, -1, 0)).isEmpty();
        assertThat(compaction.due(110, -1, 0)).hasValue(10);
        assertThat(compaction.due(120, 10, 0)).isEmpty();
        assertThat(compaction.due(121, 10, 0)).hasValue(21);
    }

    @Test
    void whatIsYoungerThanThePeriodIsKept() {
        AutoCompaction compaction = new AutoCompaction(new Retention.Period(Duration.ofSeconds(100)));

        assertThat(compaction.due(5, -1, 0)).isEmpty();
        assertThat(compaction.due(6, -1, 9 * SECOND)).isEmpty();
        assertThat(compaction.due(7, -1, 10 * SECOND)).isEmpty();
        assertThat(compaction.due(8, -1, 99 * SECOND)).isEmpty();
        assertThat(compaction.due(9, -1, 100 * SECOND)).hasValue(5);
        assertThat(compaction.due(9, -1, 101 * SECOND)).as("not done yet").hasValue(5);
        assertThat(compaction.due(9, 5, 102 * SECOND)).isEmpty();
        assertThat(compaction.due(9, 5, 110 * SECOND)).hasValue(7);
    }

    @Test
    void withoutARetentionNothingIsCompacted() {
        AutoCompaction compaction = new AutoCompaction(new Retention.Everything());

        assertThat(compaction.due(1_000_000, -1, 0)).isEmpty();
    }
}
