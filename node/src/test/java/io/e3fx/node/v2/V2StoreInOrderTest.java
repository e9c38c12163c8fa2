package io.e3fx.node.v2;

import static io.e3fx.node.v2.Expiry.NEVER;
import static io.e3fx.node.v2.V2ErrorCode.KEY_ALREADY_EXISTS;
import static io.e3fx.node.v2.V2ErrorCode.NOT_A_DIRECTORY;
import static io.e3fx.node.v2.V2Event.Action.CREATE;
import static io.e3fx.node.v2.V2StoreRun.NOW;
import static io.e3fx.node.v2.V2StoreRun.directory;
import static io.e3fx.node.v2.V2StoreRun.error;
import static io.e3fx.node.v2.V2StoreRun.event;
import static io.e3fx.node.v2.V2StoreRun.expiring;
import static io.e3fx.node.v2.V2StoreRun.file;
import static io.e3fx.node.v2.V2StoreRun.in;
import static io.e3fx.node.v2.V2StoreRun.key;
import static io.e3fx.node.v2.V2StoreRun.value;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests in-order keys, which POST creates and names after the index at which they are created. */
class V2StoreInOrderTest {
    private final V2StoreRun keys = new V2StoreRun();

    @Test
    void nameIsNextIndexPaddedToTwentyDigits() {
        keys.set("/a", "0");

        assertThat(post("/q", value("1"))).isEqualTo(event(CREATE, file("/q/00000000000000000002", "1", 2, 2)));
        assertThat(post("/q", value("2"))).isEqualTo(event(CREATE, file("/q/00000000000000000003", "2", 3, 3)));
        assertThat(keys.image("/q")).isEqualTo(directory("/q", 2, 2));
    }

    @Test
    void nameIsLocaleIndependent() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
        try {
            assertThat(post("/q", value("1")).node().key()).hasToString("/q/00000000000000000001");
        } finally {
            Locale.setDefault(before);
        }
    }

    @Test
    void createsInOrderKeysUnderRoot() {
        assertThat(post("/", value("1"))).isEqualTo(event(CREATE, file("/00000000000000000001", "1", 1, 1)));
    }

    @Test
    void supportsDirectoriesAndTtls() {
        V2Event event = keys.applies(store -> store.createInOrder(key("/_q/r"), new Content.Folder(), in(9), NOW));

        assertThat(event).isEqualTo(event(CREATE, expiring(directory("/_q/r/00000000000000000001", 1, 1), 9)));
        assertThat(keys.keys()).containsExactly("/_q", "/_q/r", "/_q/r/00000000000000000001");
    }

    @Test
    void creatingInOrderKeyBelowFileFailsWithError104() {
        keys.set("/f", "1");

        assertThat(keys.rejects(store -> store.createInOrder(key("/f"), value("1"), NEVER, NOW)))
                .isEqualTo(error(NOT_A_DIRECTORY, "/f", 1));
        assertThat(keys.rejects(store -> store.createInOrder(key("/f/q"), value("1"), NEVER, NOW)))
                .isEqualTo(error(NOT_A_DIRECTORY, "/f", 1));
    }

    @Test
    void failsWithError105WhileGeneratedNameIsTaken() {
        keys.set("/q/00000000000000000002", "mine");
        StoreError taken = error(KEY_ALREADY_EXISTS, "/q/00000000000000000002", 1);

        for (int i = 0; i < 3; i++) {
            assertThat(keys.rejects(store -> store.createInOrder(key("/q"), value("1"), NEVER, NOW)))
                    .isEqualTo(taken);
        }
        keys.set("/other", "1");

        assertThat(post("/q", value("1"))).isEqualTo(event(CREATE, file("/q/00000000000000000003", "1", 3, 3)));
    }

    private V2Event post(String directory, Content content) {
        return keys.applies(store -> store.createInOrder(key(directory), content, NEVER, NOW));
    }
}
