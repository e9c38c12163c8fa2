package io.e3fx.app.keys.operations;

import io.e3fx.app.awkward.ReportedFailure;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyAccess;

/** Counts keys as the delete dialog does, for tests in other packages. */
public final class CountDriver {

    private CountDriver() {}

    public static int count(KeyAccess keys, Key directory, long revision) throws EtcdException, InterruptedException {
        return ReportedFailure.require(DirectoryCount.Exact.class, DirectoryCount.of(keys, directory, revision))
                .keys();
    }
}
