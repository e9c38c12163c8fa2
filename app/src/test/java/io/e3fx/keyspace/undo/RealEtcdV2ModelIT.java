package io.e3fx.keyspace.undo;

import static io.e3fx.testkit.ExternalProgram.ETCD;

import io.e3fx.app.OneMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.Needs;
import io.e3fx.testkit.Untimed;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link V2Model} against real etcd. */
@Tag("long")
@Needs(ETCD)
class RealEtcdV2ModelIT {
    @Test
    void comparisonsAndUndosMatchTheMember(@TempDir Path folder) throws Exception {
        try (OneMember member = OneMember.ofEtcd(folder).awaitReady();
                V2Client client = new V2Client(Endpoint.parseList(member.url()), Untimed.options());
                HttpClient curl = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            V2Judge.Http http = (method, target, form) -> {
                HttpRequest request = HttpRequest.newBuilder(URI.create(member.url() + target))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .method(method, HttpRequest.BodyPublishers.ofString(form))
                        .timeout(Duration.ofMinutes(1))
                        .build();
                return curl.send(request, HttpResponse.BodyHandlers.ofString()).body();
            };
            V2ModelTest.seeds(1, 10)
                    .forEach(seed -> new V2Model(seed, client.keys(), Scheduler.SYSTEM, http, folder).run());
        }
    }
}
