package io.e3fx.node;

import io.e3fx.node.api.v2.V2Api;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.EtcdApi;
import io.e3fx.node.machine.StateListener;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns when this member serves one keyspace without auth although the other API has auth enabled. */
final class UnprotectedKeyspaceLog implements StateListener {
    private static final Logger log = LoggerFactory.getLogger(UnprotectedKeyspaceLog.class);

    private final V2Api.Availability v2;
    private volatile Optional<EtcdApi> reported = Optional.empty();

    UnprotectedKeyspaceLog(V2Api.Availability v2) {
        this.v2 = v2;
    }

    @Override
    public void changed(Applied applied, Changes changes) {
        replaced(applied);
    }

    @Override
    public void replaced(Applied applied) {
        Optional<EtcdApi> unprotected = v2.unprotectedKeyspace(applied.state());
        if (unprotected.equals(reported)) {
            return;
        }
        reported = unprotected;
        if (unprotected.isEmpty()) {
            log.info(
                    "auth is now {} on all served APIs",
                    applied.state().v3Auth().isEnabled() ? "enabled" : "disabled");
            return;
        }
        EtcdApi api = unprotected.get();
        log.warn(
                "the {} keyspace is unprotected: auth is enabled only on the {} API; enable {} auth too{}",
                api.text(),
                api.other().text(),
                api.text(),
                api == EtcdApi.V2 ? ", or start members without --enable-v2" : "");
    }
}
