package io.e3fx.launcher.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.launcher.usage.UsageNode.Kind;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UsageTallyTest {
    private final UsageTally tally = new UsageTally(Bytes.EMPTY, '/');

    @Test
    void groupsAMillionSmallKeysAsOtherAndKeepsTheLargeOne() {
        for (int i = 1_000_000; i < 2_000_000; i++) {
            tally.add(Bytes.of("/jobs/" + i), i == 1_500_000 ? 5_000 : 7, i == 1_000_003 ? 9 : 1, 0);
        }

        UsageNode jobs = tally.finish().children().getFirst();

        assertThat(jobs.keys()).isEqualTo(1_000_000);
        assertThat(jobs.children()).hasSize(UsageTally.MAX_CHILDREN + 1);
        assertThat(jobs.children().getFirst().name()).hasToString("/jobs/1500000");
        assertThat(jobs.children().getLast().kind()).isEqualTo(Kind.OTHER);
        assertThat(jobs.children().getLast().keys()).isEqualTo(1_000_000 - UsageTally.MAX_CHILDREN);
        assertThat(tally.largest())
                .hasSize(Usage.MAX_RANKED_KEYS)
                .startsWith(jobs.children().getFirst());
        assertThat(tally.mostRewritten()).map(key -> key.name().text()).containsExactly("/jobs/1000003");
    }

    @Test
    void totalsStayExactWhenNodeLimitIsExceeded() {
        Random random = new Random(8);
        NavigableMap<String, Integer> keys = new TreeMap<>();
        while (keys.size() < 3 * UsageTally.MAX_NODES) {
            StringBuilder key = new StringBuilder();
            random.ints(1 + random.nextInt(12), 0, 6).forEach(i -> key.append("//ab.c".charAt(i)));
            keys.put(key.toString(), random.nextInt(500));
        }
        keys.forEach((key, size) -> tally.add(Bytes.of(key), size, 1, 2));

        UsageNode root = tally.finish();

        assertThat(all(root).filter(node -> node.kind() != Kind.OTHER).count())
                .isBetween(UsageTally.MAX_NODES / 2L, UsageTally.MAX_NODES + 1L);
        all(root).filter(node -> node.kind() == Kind.PREFIX).forEach(prefix -> {
            var inside = keys.subMap(prefix.name().text(), prefix.name().text() + "~");
            assertThat(prefix.keys()).isEqualTo(inside.size());
            assertThat(prefix.historyBytes()).isEqualTo(2L * inside.size());
            assertThat(prefix.bytes())
                    .isEqualTo(inside.entrySet().stream()
                            .mapToLong(key -> (long) key.getKey().length() + key.getValue())
                            .sum());
            assertThat(prefix.children().stream().mapToLong(UsageNode::bytes).sum())
                    .isEqualTo(prefix.children().isEmpty() ? 0 : prefix.bytes());
        });
    }

    @Test
    void limitsTreeDepthForDeeplyNestedKey() {
        tally.add(Bytes.of("a/".repeat(100_000)), 0, 1, 0);

        UsageNode root = tally.finish();

        assertThat(all(root)).hasSize(UsageTally.MAX_DEPTH + 1).allMatch(node -> node.bytes() == 200_000);
    }

    @Test
    void unknownQuotaUsesDefaultLimitAndDisabledQuotaHasNoLimit() {
        Space lagging = Space.ofMember(100, 60, 70, true, OptionalLong.empty());

        assertThat(lagging.parts()).map(Space.Part::bytes).containsExactly(70L, 0L, 40L);
        assertThat(lagging.limitBytes()).hasValue(2L << 30);
        assertThat(Space.ofMember(100, 60, 10, true, OptionalLong.of(Long.MAX_VALUE))
                        .limitBytes())
                .isEmpty();
    }

    private static Stream<UsageNode> all(UsageNode node) {
        return Stream.concat(Stream.of(node), node.children().stream().flatMap(UsageTallyTest::all));
    }
}
