package io.e3fx.app.keys.operations;

import static io.e3fx.testkit.ExternalProgram.ETCD;

import io.e3fx.app.OneMember;
import io.e3fx.client.v2.ServerVersion;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

@Needs(ETCD)
@Tag("extended")
class RealEtcdOperationsIT extends OperationsIT {

    @Override
    OneMember startMember(Path folder) throws IOException {
        return OneMember.ofEtcd(folder);
    }

    /** etcd 3.5 responds to every update of a v2 directory with an internal error. */
    @Override
    boolean canUpdateDirectories(ServerVersion version) {
        return version.server().startsWith("3.4.");
    }
}
