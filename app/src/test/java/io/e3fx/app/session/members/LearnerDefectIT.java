package io.e3fx.app.session.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.OneMember;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.maintenance.Maintenance.Status;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class LearnerDefectIT {

    /** The test kit cannot show this, because it emulates etcd's Status response. */
    @Test
    void recognizesOurMembers(@TempDir Path folder) throws Exception {
        try (OneMember member = OneMember.ofOurs(folder).awaitReady();
                V3Client client = new V3Client(List.of(Endpoint.parse(member.url())), ClientOptions.defaults())) {
            Status status = client.maintenance().status(client.endpoints().getFirst());

            assertThat(LearnerDefect.isE3fx(status)).isTrue();
        }
    }
}
