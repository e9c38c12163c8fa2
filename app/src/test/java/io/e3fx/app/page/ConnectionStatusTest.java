package io.e3fx.app.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.ConnectionStatus.State;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.transport.Endpoint;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ConnectionStatusTest {

    private static final Endpoint MEMBER = Endpoint.parse("http://a:1");

    @Test
    void reportsLiveOnlyWhenWatchAndTreeAreCurrent() {
        ConnectionStatus lost = ConnectionStatus.CONNECTING.after(
                new WatchUpdate.Stale(new ClientException(Reason.UNREACHABLE, ""), Instant.EPOCH));
        ConnectionStatus resumed = lost.after(new WatchUpdate.CatchingUp(MEMBER));
        ConnectionStatus live = resumed.after(new WatchUpdate.Live(MEMBER, 7));

        assertThat(lost.with(Freshness.RELOADING).state()).isEqualTo(State.STALE);
        assertThat(resumed.with(Freshness.CURRENT).state()).isEqualTo(State.CATCHING_UP);
        assertThat(live.with(Freshness.RELOADING).state()).isEqualTo(State.CATCHING_UP);
        assertThat(live.with(Freshness.OUTDATED).state()).isEqualTo(State.OUTDATED);
        assertThat(live.with(Freshness.CURRENT).state()).isEqualTo(State.LIVE);
    }
}
