package io.e3fx.app.keys.operations;

import io.e3fx.app.OneMember;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("long")
class OurOperationsIT extends OperationsIT {

    @Override
    OneMember startMember(Path folder) throws IOException {
        return OneMember.ofOurs(folder);
    }
}
