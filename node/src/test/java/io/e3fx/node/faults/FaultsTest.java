package io.e3fx.node.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FaultsTest {
    private static final Optional<MemberId> ONE = Optional.of(new MemberId(1));
    private static final Optional<MemberId> TWO = Optional.of(new MemberId(2));
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Effect DROP = new Effect.Drop();
    private static final Effect REFUSE = new Effect.Refuse();

    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 1000);
    private final Faults faults = new Faults(now::get);

    @Test
    void hasNoFaultsInitially() {
        assertThat(faults.effectOn(ONE, Direction.IN)).isEmpty();
        assertThat(faults.active()).isEmpty();
    }

    @Test
    void faultAppliesOnlyToItsPeerAndDirection() {
        faults.inject(new Fault(ONE, EnumSet.of(Direction.OUT), DROP), MINUTE);

        assertThat(faults.effectOn(ONE, Direction.OUT)).contains(DROP);
        assertThat(faults.effectOn(ONE, Direction.IN)).isEmpty();
        assertThat(faults.effectOn(TWO, Direction.OUT)).isEmpty();
        assertThat(faults.effectOn(Optional.empty(), Direction.OUT)).isEmpty();
    }

    @Test
    void faultThatNamesNoPeerAppliesToKnownAndUnknownPeers() {
        faults.inject(everything(DROP), MINUTE);

        assertThat(faults.effectOn(TWO, Direction.IN)).contains(DROP);
        assertThat(faults.effectOn(Optional.empty(), Direction.OUT)).contains(DROP);
    }

    @Test
    void delaysAddUpAndPrecedenceIsRefuseThenDropThenDelay() {
        faults.inject(everything(new Effect.Delay(Duration.ofMillis(5))), MINUTE);
        faults.inject(new Fault(ONE, EnumSet.of(Direction.IN), new Effect.Delay(Duration.ofMillis(7))), MINUTE);
        assertThat(faults.effectOn(ONE, Direction.IN)).contains(new Effect.Delay(Duration.ofMillis(12)));

        faults.inject(everything(DROP), MINUTE);
        assertThat(faults.effectOn(ONE, Direction.IN)).contains(DROP);

        faults.inject(everything(REFUSE), MINUTE);
        assertThat(faults.effectOn(ONE, Direction.IN)).contains(REFUSE);
    }

    @Test
    void faultExpiresAndReinjectionResetsDuration() {
        faults.inject(everything(DROP), MINUTE);
        now.addAndGet(MINUTE.toNanos() / 2);
        faults.inject(everything(DROP), MINUTE);
        assertThat(faults.active()).containsExactly(new Faults.Active(everything(DROP), MINUTE));

        now.addAndGet(MINUTE.toNanos() - 1);
        assertThat(faults.effectOn(ONE, Direction.IN)).contains(DROP);
        now.addAndGet(1);
        assertThat(faults.effectOn(ONE, Direction.IN)).isEmpty();
        assertThat(faults.active()).isEmpty();
    }

    @Test
    void healClearsAllFaults() {
        faults.inject(everything(DROP), MINUTE);
        faults.heal();
        assertThat(faults.effectOn(ONE, Direction.IN)).isEmpty();
    }

    @Test
    void expiredFaultsDoNotCountTowardFaultLimit() {
        for (int i = 0; i < Faults.MAX_ACTIVE; i++) {
            assertThat(faults.inject(delay(i + 1), MINUTE)).isTrue();
        }
        assertThat(faults.inject(delay(Faults.MAX_ACTIVE + 1), MINUTE)).isFalse();
        assertThat(faults.inject(delay(1), MINUTE)).isTrue();
        now.addAndGet(MINUTE.toNanos());
        assertThat(faults.inject(delay(Faults.MAX_ACTIVE + 1), MINUTE)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT0S", "PT-1S", "PT1H0.001S"})
    void rejectsDurationOutOfRange(Duration duration) {
        assertThatThrownBy(() -> faults.inject(everything(DROP), duration))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(faults.inject(everything(DROP), Faults.MAX_DURATION)).isTrue();
    }

    @Test
    void clockAppliesSkewAndRejectsExcessiveSkew() {
        Instant right = Instant.parse("2026-01-01T00:00:00Z");
        ShiftedClock clock = new ShiftedClock(InstantSource.fixed(right));
        assertThat(clock.instant()).isEqualTo(right);

        clock.shiftBy(Duration.ofSeconds(-90));
        assertThat(clock.instant()).isEqualTo(right.minusSeconds(90));
        assertThat(clock.shift()).isEqualTo(Duration.ofSeconds(-90));

        assertThatThrownBy(
                        () -> clock.shiftBy(ShiftedClock.MAX_SHIFT.plusMillis(1).negated()))
                .isInstanceOf(IllegalArgumentException.class);
        clock.shiftBy(Duration.ZERO);
        assertThat(clock.instant()).isEqualTo(right);
    }

    private static Fault everything(Effect effect) {
        return new Fault(Optional.empty(), EnumSet.allOf(Direction.class), effect);
    }

    private static Fault delay(int millis) {
        return everything(new Effect.Delay(Duration.ofMillis(millis)));
    }
}
