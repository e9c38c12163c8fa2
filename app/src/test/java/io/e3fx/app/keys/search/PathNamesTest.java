package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.session.KitKeys;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Key;
import io.e3fx.testkit.TestKit;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PathNamesTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);

    @ParameterizedTest
    @EnumSource
    void completesTypedPath(ApiVersion api) {
        keys.use(api);
        keys.put("/app/data/one", "");
        keys.put("/app/date", "");
        keys.put("/app/other", "");
        keys.put("/apple", "");
        assertThat(names().startingWith("/ap")).containsExactly("/app/", "/apple");
        assertThat(names().startingWith("app")).containsExactly("/app/", "/apple");
        assertThat(names().startingWith("/app/DAT")).containsExactly("/app/data/", "/app/date");
        assertThat(names().startingWith("/app/data/")).containsExactly("/app/data/one");
        assertThat(names().startingWith("/gone/x")).isEmpty();
    }

    @Test
    void completesV3KeysWithoutLeadingSlash() {
        keys.put("plain", "");
        keys.put("/plan", "");
        assertThat(names().startingWith("pla")).containsExactly("/plan", "plain");
        keys.put("/app/date", "");
        assertThat(names().startingWith("app/d")).containsExactly("/app/date");
    }

    @Test
    void limitsSuggestions() {
        keys.putMany(2 * PathNames.MAX_NAMES, number -> "/many/" + number, "");
        assertThat(names().startingWith("/many/")).hasSize(PathNames.MAX_NAMES);
    }

    @Test
    void paletteLooksUpOnlyPathsAndLimitsLargeListings() {
        keys.putMany(PathNames.MAX_LISTED, number -> "/many/a" + number, "");
        keys.put("/many/z", "");
        assertThat(names().matching("many", Key.ROOT, List.of(Key.of("/how-many"))))
                .containsExactly("/how-many");
        assertThat(names().matching("/many/a1999", Key.ROOT, List.of())).containsExactly("/many/a1999");
        assertThat(names().matching("/many/z", Key.ROOT, List.of())).isEmpty();
    }

    private PathNames names() {
        return new PathNames(KeyTree.empty(), keys, keys.access());
    }
}
