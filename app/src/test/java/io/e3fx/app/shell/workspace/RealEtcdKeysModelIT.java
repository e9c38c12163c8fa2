package io.e3fx.app.shell.workspace;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;

import io.e3fx.app.CuttableProxy;
import io.e3fx.app.OneMember;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the {@link KeysModel} on real etcd, with the options of {@link KeysModelTest}. */
@Tag("long")
@Needs({ETCD, ETCDCTL})
class RealEtcdKeysModelIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = {"V3", "V3_START_DIRECTORY", "V3_COLONS", "V3_MARKERS", "V3_TWO_RANGES", "V2"})
    void tabEqualsClusterOnceWritesHaveStopped(KeysSetup setup) throws Exception {
        try (CuttableProxy link = new CuttableProxy();
                OneMember etcd =
                        OneMember.ofEtcd(folder.resolve("etcd"), link.port()).awaitReady()) {
            link.connect(etcd.port());
            if (!setup.readablePrefixes().isEmpty()) {
                EtcdKeysSubject.enableAuth(etcd.url(), setup.readablePrefixes());
            }
            long first = Long.getLong("e3fx.keys.seed", 1);
            for (long seed = first; seed < first + Long.getLong("e3fx.keys.seeds", 2); seed++) {
                KeysModel.verify(setup, seed, () -> new EtcdKeysSubject(setup, etcd.url(), link), folder);
            }
        }
    }
}
