package io.e3fx.client.v3;

import java.nio.file.Path;

class RealEtcdContractIT extends ProcessContract {

    @Override
    Servers create(Path folder) throws Exception {
        return ProcessServers.etcd(folder);
    }
}
