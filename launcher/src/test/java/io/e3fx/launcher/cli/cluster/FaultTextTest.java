package io.e3fx.launcher.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.admin.MemberFault;
import io.e3fx.client.admin.MemberFault.Direction;
import io.e3fx.client.admin.MemberFault.Effect;
import io.e3fx.client.admin.MemberFaults;
import io.e3fx.launcher.cli.command.JsonOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FaultTextTest {

    private static final MemberFaults ALL = new MemberFaults(
            List.of(
                    fault(new Effect.Drop(), Optional.empty(), Duration.ofMillis(58_900)),
                    fault(new Effect.Delay(Duration.ofMillis(200)), Optional.empty(), Duration.ofSeconds(90)),
                    fault(new Effect.Refuse(), Optional.of("ad"), Duration.ofMillis(3))),
            Duration.ofSeconds(-5),
            List.of(),
            List.of());

    private static MemberFault fault(Effect effect, Optional<String> peer, Duration remaining) {
        return new MemberFault(effect, peer, Direction.BOTH, remaining);
    }

    @Test
    void describesEachFaultWithRemainingTime() {
        assertThat(FaultText.of(Optional.of(ALL)))
                .isEqualTo(
                        "isolated for 58s, delayed by 200ms for 1m30s, some peer calls rejected for 1s, clock 5s behind");
        assertThat(FaultText.of(Optional.of(new MemberFaults(List.of(), Duration.ZERO, List.of(), List.of()))))
                .isEmpty();
        assertThat(FaultText.of(Optional.empty())).isEmpty();
    }

    @Test
    void includesAllFaultFieldsInJson() {
        assertThat(json(Optional.of(ALL)))
                .startsWith(
                        "{\"faults\":[{\"effect\":\"drop\",\"delayMillis\":null,\"peer\":null,\"direction\":\"both\","
                                + "\"remainingMillis\":58900},{\"effect\":\"delay\",\"delayMillis\":200,")
                .contains("\"peer\":\"ad\"")
                .endsWith("],\"clockShiftMillis\":-5000}");
        assertThat(json(Optional.empty()))
                .isEqualTo("{\"faults\":null,\"clientFaults\":null,\"clockShiftMillis\":null}");
    }

    private static String json(Optional<MemberFaults> reported) {
        return JsonOption.text(FaultText.json(reported));
    }
}
