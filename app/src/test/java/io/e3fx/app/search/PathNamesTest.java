package io.e3fx.app.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.KeyTree;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

class PathNamesTest {

    private final FakeKeys keys = new FakeKeys();
    private final ClusterAccess access = ClusterAccess.of(Endpoint.parseList("http://a:1"));
    private final PathNames names = new PathNames(KeyTree.empty(), keys, access);

    @Test
    void whatIsTypedGoesOnAsInTheCluster() {
        keys.put("/app/data/one", "");
        keys.put("/app/date", "");
        keys.put("/app/other", "");
        keys.put("/apple", "");
        assertThat(names.beginning("/ap")).containsExactly("/app/", "/apple");
        assertThat(names.beginning("app")).containsExactly("/app/", "/apple");
        assertThat(names.beginning("/app/DAT")).containsExactly("/app/data/", "/app/date");
        assertThat(names.beginning("/app/data/")).containsExactly("/app/data/one");
        assertThat(names.beginning("/gone/x")).isEmpty();
    }

    @Test
    void keysOfTheV3ApiAreCalledAsTheyAre() {
        keys.put("plain", "");
        keys.put("/plan", "");
        PathNames v3 = new PathNames(KeyTree.empty(), keys, access.with(ApiVersion.V3));
        assertThat(v3.beginning("pla")).containsExactly("/plan", "plain");
        keys.put("/app/date", "");
        assertThat(v3.beginning("app/d")).containsExactly("/app/date");
    }

    @Test
    void theListIsShort() {
        for (int number = 0; number < 2 * PathNames.MOST; number++) {
            keys.put("/many/" + number, "");
        }
        assertThat(names.beginning("/many/")).hasSize(PathNames.MOST);
    }

    @Test
    void thePaletteLooksUpOnlyPathsAndOnlyTheStartOfALargeDirectory() {
        for (int number = 0; number < PathNames.MAX_LISTED; number++) {
            keys.put("/many/a" + number, "");
        }
        keys.put("/many/z", "");
        assertThat(names.matching("many", Key.ROOT, List.of(Key.of("/how-many"))))
                .containsExactly("/how-many");
        assertThat(names.matching("/many/a1999", Key.ROOT, List.of())).containsExactly("/many/a1999");
        assertThat(names.matching("/many/z", Key.ROOT, List.of())).isEmpty();
    }
}
