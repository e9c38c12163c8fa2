package io.e3fx.launcher.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterFlagTest {

    private static final ClusterSpec EVERY_FLAG = ClusterSpec.ANY
            .with(ClusterFlag.HOST_WHITELIST, Optional.of("kv.test"))
            .withMemory(Optional.of(new MemberMemory(1536)))
            .withSecurity(new Security(Security.Transport.SERVER_TLS, true))
            .withMemberFlags(Optional.of(List.of("--max-txn-ops=16")))
            .withListen(Optional.of(ListenAddress.ALL));

    private final ClusterSettings stored = ClusterSettings.NONE.changedBy(EVERY_FLAG);

    @Test
    void everyDeclaredFlagIsListed() throws Exception {
        List<Object> declared = new ArrayList<>();
        for (Field field : ClusterFlag.class.getFields()) {
            declared.add(field.get(null));
        }

        assertThat(declared).containsExactlyInAnyOrderElementsOf(ClusterFlag.ALL);
    }

    @Test
    void storesTheFieldsThatEarlierReleasesWrote() throws Exception {
        String json = """
                {"hostWhitelist":"kv.test","memory":"1536m","tls":true,"clientCertificates":false,"auth":true,\
                "memberFlags":["--max-txn-ops=16"],"listen":"0.0.0.0"}""";

        assertThat(JsonStyle.PLAIN.write(stored.values().toJson())).isEqualTo(json);
        assertThat(ClusterFlagValues.fromJson(JsonObject.parse(json))).isEqualTo(stored.values());
    }

    @Test
    void requestChangesOnlyItsFlagsAndLiftsNoProtection() {
        assertThat(stored.changedBy(ClusterSpec.ANY)).isEqualTo(stored);
        assertThat(stored.changedBy(ClusterSpec.ANY.withSecurity(new Security(false, true))))
                .isEqualTo(stored);

        ClusterSettings cleared = stored.changedBy(ClusterSpec.ANY.unshared().withMemberFlags(Optional.of(List.of())));

        assertThat(cleared.values().toJson().fields())
                .containsOnlyKeys("hostWhitelist", "memory", "tls", "clientCertificates", "auth");
    }
}
