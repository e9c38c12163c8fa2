package io.e3fx.client.v3;

import static io.e3fx.testkit.ExternalProgram.ETCD;

import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("long")
@Needs(ETCD)
class RealEtcdContractIT extends ProcessContract {

    @Override
    Servers create(Path folder) throws Exception {
        return ProcessServers.etcd(folder);
    }
}
