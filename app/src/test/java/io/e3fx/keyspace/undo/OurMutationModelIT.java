package io.e3fx.keyspace.undo;

import io.e3fx.app.OneMember;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("long")
class OurMutationModelIT extends MutationModelIT {

    @Override
    OneMember startMember(Path folder) throws IOException {
        return OneMember.ofOursWith(folder, FLAGS);
    }
}
