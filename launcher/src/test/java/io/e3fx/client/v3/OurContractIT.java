package io.e3fx.client.v3;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("long")
class OurContractIT extends ProcessContract {

    @Override
    Servers create(Path folder) throws Exception {
        return ProcessServers.ours(folder);
    }
}
