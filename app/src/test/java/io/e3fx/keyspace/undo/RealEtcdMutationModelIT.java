package io.e3fx.keyspace.undo;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.e3fx.app.OneMember;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("long")
class RealEtcdMutationModelIT extends MutationModelIT {

    @Override
    OneMember startMember(Path folder) throws IOException {
        assumeTrue(OneMember.isEtcdInstalled(), "the real etcd is not installed (Debian: etcd-server)");
        return OneMember.ofEtcdWithoutV2(folder, FLAGS);
    }
}
