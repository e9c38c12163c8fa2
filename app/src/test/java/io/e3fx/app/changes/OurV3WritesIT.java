package io.e3fx.app.changes;

import io.e3fx.app.OneMember;
import java.io.IOException;
import java.nio.file.Path;

class OurV3WritesIT extends V3WritesIT {

    @Override
    OneMember startMember(Path folder, String... flags) throws IOException {
        return OneMember.ofOursWith(folder, flags);
    }
}
