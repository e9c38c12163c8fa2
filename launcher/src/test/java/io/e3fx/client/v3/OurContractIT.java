package io.e3fx.client.v3;

import java.nio.file.Path;

class OurContractIT extends ProcessContract {

    @Override
    Servers create(Path folder) throws Exception {
        return ProcessServers.ours(folder);
    }
}
