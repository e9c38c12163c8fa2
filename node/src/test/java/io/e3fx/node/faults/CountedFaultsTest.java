package io.e3fx.node.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.faults.ClientFault.Kind;
import io.e3fx.node.faults.ClientFaults.Traffic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

final class CountedFaultsTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final ClientFault LOSE = new ClientFault(Kind.LOSE_RESPONSES, "/a", Duration.ZERO);

    /** Windows cannot delete the mapped file until it is garbage-collected, so {@code mvn clean} does that. */
    @TempDir(factory = InBuildFolder.class, cleanup = CleanupMode.NEVER)
    private Path folder;

    private final ClientFaults faults = new ClientFaults();

    static final class InBuildFolder implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Files.createDirectories(Path.of("target")), "countdowns");
        }
    }

    @Test
    void membersShareOneCountUnderConcurrentRequests() throws IOException {
        List<ClientFaults> members = List.of(new ClientFaults(), new ClientFaults(), new ClientFaults());
        for (ClientFaults member : members) {
            member.inject(LOSE, LONG, Optional.of(countdowns().join(Countdown.MAX_ID, 20_000)));
        }

        long lost = IntStream.range(0, 30_000)
                .parallel()
                .filter(i -> hold(members.get(i % 3), Kind.LOSE_RESPONSES, "/a").isPresent())
                .count();

        assertThat(lost).isEqualTo(20_000);
        assertThat(members).allMatch(member -> member.active().isEmpty());
    }

    @Test
    void lateMemberDoesNotRestartUsedUpCount() throws IOException {
        assertThat(countdowns().join(1, 1).take()).isTrue();

        assertThat(countdowns().join(2, Countdown.MAX_COUNT).remaining()).isEqualTo(Countdown.MAX_COUNT);
        assertThat(countdowns().join(1, 1).take()).isFalse();
    }

    @Test
    void oldestCountdownEndsWhenTheFileIsFull() throws IOException {
        SharedCountdowns shared = countdowns();
        Countdown oldest = shared.join(1, 5);
        for (int id = 2; id <= SharedCountdowns.MAX_COUNTDOWNS; id++) {
            shared.join(id, 1);
        }
        assertThat(oldest.remaining()).isEqualTo(5);

        Countdown newest = shared.join(Countdown.MAX_ID, 1);

        assertThat(oldest.take()).isFalse();
        assertThat(newest.remaining()).isOne();
    }

    @Test
    void countsOnlyAffectedRequestsAndFailsThemAtOnce() {
        faults.inject(LOSE, LONG, Optional.of(Countdown.of(2)));

        assertThat(hold(faults, Kind.LOSE_RESPONSES, "/b")).isEmpty();
        assertThat(hold(faults, Kind.DELAY, "/a")).isEmpty();
        assertThat(hold(faults, Kind.LOSE_RESPONSES, "/a").orElseThrow()).isDone();
        assertThat(faults.active().getFirst().remainingCount()).contains(1);
        assertThat(hold(faults, Kind.LOSE_RESPONSES, "/a").orElseThrow()).isDone();
        assertThat(hold(faults, Kind.LOSE_RESPONSES, "/a")).isEmpty();
    }

    @Test
    void lastCountedRequestWaitsForItsWholeDelayUnlessHealed() {
        faults.inject(new ClientFault(Kind.DELAY, "", LONG), LONG, Optional.of(Countdown.of(1)));

        assertThat(faults.hold(Kind.DELAY, Traffic.BACKGROUND, _ -> true)).isEmpty();
        CompletableFuture<Void> delayed = hold(faults, Kind.DELAY, "/a").orElseThrow();
        assertThat(hold(faults, Kind.DELAY, "/a")).isEmpty();
        assertThat(delayed).isNotDone();

        faults.heal();
        assertThat(delayed).isDone();
    }

    @Test
    void usedUpFaultsDoNotCountTowardsTheLimit() {
        for (int i = 0; i <= Faults.MAX_ACTIVE; i++) {
            String key = "/" + i + "/";
            ClientFault fault = new ClientFault(Kind.LOSE_RESPONSES, key, Duration.ZERO);

            assertThat(faults.inject(fault, LONG, Optional.of(Countdown.of(1)))).isTrue();
            assertThat(hold(faults, Kind.LOSE_RESPONSES, key)).isPresent();
        }
    }

    private SharedCountdowns countdowns() {
        return new SharedCountdowns(folder.resolve("stay"));
    }

    private static Optional<CompletableFuture<Void>> hold(ClientFaults member, Kind kind, String key) {
        return member.hold(kind, Traffic.REQUEST, key::startsWith);
    }
}
