package io.e3fx.app.keys.operations;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.kv.Ttl;
import io.e3fx.keyspace.plan.RestoredLease;
import java.time.Duration;
import java.util.List;

/** Says what a restore does to the leases of keys. */
public final class RestoredLeaseTexts {

    private RestoredLeaseTexts() {}

    /** Returns a few words for the key's row: what is written and, if the key needs consent, why. */
    public static String row(RestoredLease lease, Texts texts) {
        String written = lease.ttl()
                .toSeconds()
                .map(ttl -> texts.get("restore.lease.new", texts.duration(Duration.ofSeconds(ttl.seconds()))))
                .orElseGet(() ->
                        texts.get(lease.ttl() instanceof Ttl.OnLease ? "restore.lease.former" : "restore.lease.none"));
        if (lease.otherLease() != 0) {
            return texts.get("restore.lease.taken", written);
        }
        return lease.isGone() ? texts.get("restore.lease.gone", written) : written;
    }

    /** Returns the consequences of restoring keys with these leases; empty if none of them needs consent. */
    public static String warning(List<RestoredLease> leases, Texts texts) {
        return warning(RestoredLease.Counts.of(leases), texts);
    }

    static String warning(RestoredLease.Counts keys, Texts texts) {
        return texts.join(
                texts.ifAny("restore.warning.permanent", keys.permanent()),
                texts.ifAny("restore.warning.replaced", keys.replaced()),
                texts.ifAny("restore.warning.taken", keys.taken()),
                texts.ifAny("restore.warning.alive", keys.alive()));
    }
}
