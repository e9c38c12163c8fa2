package io.e3fx.node.v2;

import static io.e3fx.node.v2.V2ErrorCode.COMPARE_FAILED;
import static io.e3fx.node.v2.V2ErrorCode.KEY_ALREADY_EXISTS;
import static io.e3fx.node.v2.V2ErrorCode.KEY_NOT_FOUND;
import static io.e3fx.node.v2.V2ErrorCode.NOT_A_DIRECTORY;
import static io.e3fx.node.v2.V2ErrorCode.NOT_A_FILE;
import static io.e3fx.node.v2.V2Event.Action.COMPARE_AND_SWAP;
import static io.e3fx.node.v2.V2Event.Action.CREATE;
import static io.e3fx.node.v2.V2Event.Action.SET;
import static io.e3fx.node.v2.V2Event.Action.UPDATE;
import static io.e3fx.node.v2.V2StoreRun.NOW;
import static io.e3fx.node.v2.V2StoreRun.directory;
import static io.e3fx.node.v2.V2StoreRun.error;
import static io.e3fx.node.v2.V2StoreRun.event;
import static io.e3fx.node.v2.V2StoreRun.expiring;
import static io.e3fx.node.v2.V2StoreRun.file;
import static io.e3fx.node.v2.V2StoreRun.folderInPlace;
import static io.e3fx.node.v2.V2StoreRun.in;
import static io.e3fx.node.v2.V2StoreRun.key;
import static io.e3fx.node.v2.V2StoreRun.refresh;
import static io.e3fx.node.v2.V2StoreRun.same;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests {@code refresh=true}, which sets a new TTL, keeps the value and does not notify watchers. */
class V2StoreRefreshTest {
    private final V2StoreRun keys = new V2StoreRun();

    @Test
    void refreshBySetKeepsValueButCreatesNewNode() {
        keys.set("/a", "1", in(5));

        V2Event event = keys.applies(store -> store.set(key("/a"), same(), in(60), NOW));

        assertThat(event)
                .isEqualTo(refresh(SET, expiring(file("/a", "1", 2, 2), 60), expiring(file("/a", "1", 1, 1), 5)));
        assertThat(keys.image("/a")).isEqualTo(expiring(file("/a", "1", 2, 2), 60));
    }

    @Test
    void refreshOfMissingKeyFailsWithError100AndCreatesNoParents() {
        assertThat(keys.rejects(store -> store.set(key("/a/b"), same(), in(60), NOW)))
                .isEqualTo(error(KEY_NOT_FOUND, "/a", 0));
        assertThat(keys.keys()).isEmpty();
    }

    @Test
    void refreshOfKeyBelowFileFailsWithError104() {
        keys.set("/f", "1");

        assertThat(keys.rejects(store -> store.set(key("/f/a"), same(), in(60), NOW)))
                .isEqualTo(error(NOT_A_DIRECTORY, "/f", 1));
    }

    @Test
    void refreshBySetOfDirectoryFailsWithError102() {
        keys.makeDirectory("/d");

        assertThat(keys.rejects(store -> store.set(key("/d"), same(), in(60), NOW)))
                .isEqualTo(error(NOT_A_FILE, "/d", 1));
    }

    /** Matches etcd 3.4's behaviour for a set with both {@code refresh=true} and {@code dir=true}. */
    @Test
    void refreshWithDirFlagRequiresFileAndTurnsItIntoDirectory() {
        assertThat(keys.rejects(store -> store.set(key("/a"), folderInPlace(), in(60), NOW)))
                .isEqualTo(error(KEY_NOT_FOUND, "/a", 0));
        keys.set("/a", "1");

        V2Event event = keys.applies(store -> store.set(key("/a"), folderInPlace(), in(60), NOW));

        assertThat(event).isEqualTo(refresh(SET, expiring(directory("/a", 2, 2), 60), file("/a", "1", 1, 1)));
        assertThat(keys.rejects(store -> store.set(key("/a"), folderInPlace(), in(60), NOW)))
                .isEqualTo(error(NOT_A_FILE, "/a", 2));
    }

    @Test
    void refreshOfExistingKeyKeepsValueAndCreatedIndex() {
        keys.set("/a", "1");

        V2Event event = keys.applies(store -> store.update(key("/a"), same(), in(60), NOW));

        assertThat(event).isEqualTo(refresh(UPDATE, expiring(file("/a", "1", 2, 1), 60), file("/a", "1", 1, 1)));
    }

    @Test
    void refreshesDirectory() {
        keys.makeDirectory("/d", in(1000));

        V2Event event = keys.applies(store -> store.update(key("/d"), same(), in(50), NOW));

        assertThat(event)
                .isEqualTo(refresh(UPDATE, expiring(directory("/d", 2, 1), 50), expiring(directory("/d", 1, 1), 1000)));
        assertThat(keys.image("/d")).isEqualTo(expiring(directory("/d", 1, 1), 50));
    }

    @Test
    void rejectsUpdateOfMissingKeyWithError100() {
        assertThat(keys.rejects(store -> store.update(key("/a"), same(), in(60), NOW)))
                .isEqualTo(error(KEY_NOT_FOUND, "/a", 0));
    }

    @Test
    void conditionalRefreshKeepsValue() {
        keys.set("/a", "1");
        V2Condition holds = new V2Condition(Optional.of(Bytes.of("1")), 1);
        V2Condition fails = new V2Condition(Optional.of(Bytes.of("1")), 7);

        V2Event event = keys.applies(store -> store.compareAndSwap(key("/a"), holds, same(), in(60), NOW));

        assertThat(event)
                .isEqualTo(refresh(COMPARE_AND_SWAP, expiring(file("/a", "1", 2, 1), 60), file("/a", "1", 1, 1)));
        assertThat(keys.rejects(store -> store.compareAndSwap(key("/a"), fails, same(), in(9), NOW)))
                .isEqualTo(error(COMPARE_FAILED, "[7 != 2]", 2));
    }

    /** As in etcd 3.4, a create with {@code refresh=true} is a normal create, because there is nothing to refresh. */
    @Test
    void createWithRefreshStoresEmptyValueAndNotifiesWatchers() {
        V2Event event = keys.applies(store -> store.create(key("/a"), same(), in(60), NOW));

        assertThat(event).isEqualTo(event(CREATE, expiring(file("/a", "", 1, 1), 60)));
        assertThat(keys.rejects(store -> store.create(key("/a"), same(), in(60), NOW)))
                .isEqualTo(error(KEY_ALREADY_EXISTS, "/a", 1));
    }

    @Test
    void createInOrderWithRefreshStoresEmptyValueAndNotifiesWatchers() {
        V2Event event = keys.applies(store -> store.createInOrder(key("/q"), same(), in(60), NOW));

        assertThat(event).isEqualTo(event(CREATE, expiring(file("/q/00000000000000000001", "", 1, 1), 60)));
    }
}
