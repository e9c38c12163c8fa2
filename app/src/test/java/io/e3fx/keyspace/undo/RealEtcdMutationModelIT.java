package io.e3fx.keyspace.undo;

import static io.e3fx.testkit.ExternalProgram.ETCD;

import io.e3fx.app.OneMember;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Tag("long")
@Needs(ETCD)
class RealEtcdMutationModelIT extends MutationModelIT {

    @Override
    OneMember startMember(Path folder) throws IOException {
        return OneMember.ofEtcdWithoutV2(folder, FLAGS);
    }
}
