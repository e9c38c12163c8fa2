package io.e3fx.app.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.OneMember;
import io.e3fx.app.V3Curl;
import io.e3fx.app.session.AddressMap;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.Session;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryCountIT {
    /** Puts /d/own/k, and lets the user u read and write only the prefix /d/own/. */
    private static final List<String> SETUP = List.of(
            "kv/put {'key':'L2Qvb3duL2s='}",
            "auth/user/add {'name':'root','password':'p'}",
            "auth/user/grant {'user':'root','role':'root'}",
            "auth/user/add {'name':'u','password':'p'}",
            "auth/role/add {'name':'r'}",
            "auth/user/grant {'user':'u','role':'r'}",
            "auth/role/grant {'name':'r','perm':{'permType':'READWRITE','key':'L2Qvb3duLw==','range_end':'L2Qvb3duMA=='}}",
            "auth/enable {}");

    @Test
    void doesNotCountADirectoryThatIsPartlyUnreadable(@TempDir Path folder) throws Exception {
        try (OneMember member = OneMember.ofOursWith(folder, "--bcrypt-cost=4").awaitServing()) {
            V3Curl curl = new V3Curl(member.url(), List.of());
            for (String line : SETUP) {
                String[] words = line.replace('\'', '"').split(" ", 2);
                assertThat(curl.ask(words[0], words[1])).as(line).contains("header");
            }
            ClusterAccess access = new ClusterAccess(
                            Endpoint.parseList(member.url()),
                            Optional.of(new Credentials("u", "p")),
                            Optional.empty(),
                            AddressMap.NONE)
                    .with(ApiVersion.V3);
            try (Session session = new Session(access, _ -> {}, _ -> {}, _ -> {})) {
                assertThat(DirectoryCount.of(session.keys(), Key.of("/d"), Long.MAX_VALUE, () -> false))
                        .isInstanceOfSatisfying(
                                DirectoryCount.PartlyUnreadable.class,
                                count -> assertThat(count.first()).hasToString("[/d/, /d/own/)"));
                assertThat(DirectoryCount.of(session.keys(), Key.of("/d/own"), Long.MAX_VALUE, () -> false))
                        .isEqualTo(new DirectoryCount.Exact(1, 0, true));
            }
        }
    }
}
