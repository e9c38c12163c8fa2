package io.e3fx.node.v2;

import static io.e3fx.node.v2.Expiry.NEVER;
import static io.e3fx.node.v2.V2ErrorCode.DIRECTORY_NOT_EMPTY;
import static io.e3fx.node.v2.V2ErrorCode.KEY_ALREADY_EXISTS;
import static io.e3fx.node.v2.V2ErrorCode.NOT_A_DIRECTORY;
import static io.e3fx.node.v2.V2ErrorCode.NOT_A_FILE;
import static io.e3fx.node.v2.V2Event.Action.CREATE;
import static io.e3fx.node.v2.V2Event.Action.DELETE;
import static io.e3fx.node.v2.V2Event.Action.SET;
import static io.e3fx.node.v2.V2Event.Action.UPDATE;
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

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests creating, updating and deleting directories. */
class V2StoreDirectoryTest {
    private static final Content FOLDER = new Content.Folder();

    private final V2StoreRun keys = new V2StoreRun();

    @Test
    void setCreatesDirectory() {
        assertThat(keys.makeDirectory("/a/b")).isEqualTo(event(SET, directory("/a/b", 1, 1)));
        assertThat(keys.keys()).containsExactly("/a", "/a/b");
    }

    @Test
    void createsDirectory() {
        assertThat(keys.applies(store -> store.create(key("/a"), FOLDER, in(9), NOW)))
                .isEqualTo(event(CREATE, expiring(directory("/a", 1, 1), 9)));
    }

    @Test
    void rejectsSetOnDirectoryWithError102() {
        keys.set("/a/b", "1");

        assertThat(keys.rejects(store -> store.set(key("/a"), value("1"), NEVER, NOW)))
                .isEqualTo(error(NOT_A_FILE, "/a", 1));
        assertThat(keys.rejects(store -> store.set(key("/a"), FOLDER, NEVER, NOW)))
                .isEqualTo(error(NOT_A_FILE, "/a", 1));
    }

    @Test
    void creatingDirectoryOverExistingNodeFailsWithError105() {
        keys.set("/a/b", "1");

        assertThat(keys.rejects(store -> store.create(key("/a"), FOLDER, NEVER, NOW)))
                .isEqualTo(error(KEY_ALREADY_EXISTS, "/a", 1));
        assertThat(keys.rejects(store -> store.create(key("/a/b"), FOLDER, NEVER, NOW)))
                .isEqualTo(error(KEY_ALREADY_EXISTS, "/a/b", 1));
    }

    @Test
    void replacingFileWithDirectoryRemovesTtl() {
        keys.set("/a", "1", in(50));

        V2Event event = keys.makeDirectory("/a");

        assertThat(event).isEqualTo(event(SET, directory("/a", 2, 2), expiring(file("/a", "1", 1, 1), 50)));
        assertThat(keys.image("/a")).isEqualTo(directory("/a", 2, 2));
        assertThat(keys.store().expiringKeys()).isEmpty();
    }

    @Test
    void updateEventHasNewIndexButStoredDirectoryKeepsOldIndex() {
        keys.set("/a/b", "1");
        V2Event event = keys.applies(store -> store.update(key("/a"), value(""), in(50), NOW));

        assertThat(event).isEqualTo(event(UPDATE, expiring(directory("/a", 2, 1), 50), directory("/a", 1, 1)));
        assertThat(keys.image("/a")).isEqualTo(expiring(directory("/a", 1, 1), 50));
        assertThat(keys.keys()).containsExactly("/a", "/a/b");
    }

    @Test
    void updateOfDirectoryWithoutTtlMakesItPermanent() {
        keys.makeDirectory("/a", in(50));

        keys.applies(store -> store.update(key("/a"), value(""), NEVER, NOW));

        assertThat(keys.image("/a")).isEqualTo(directory("/a", 1, 1));
        assertThat(keys.store().expiringKeys()).isEmpty();
    }

    @Test
    void givingDirectoryAValueFailsWithError102() {
        keys.makeDirectory("/a");

        assertThat(keys.rejects(store -> store.update(key("/a"), value("1"), in(50), NOW)))
                .isEqualTo(error(NOT_A_FILE, "/a", 1));
        assertThat(keys.image("/a")).isEqualTo(directory("/a", 1, 1));
    }

    @Test
    void rejectsPlainDeleteOfDirectoryWithError102EvenWhenItIsEmpty() {
        keys.makeDirectory("/a");

        assertThat(keys.rejects(store -> store.delete(key("/a"), Deletion.FILE, NOW)))
                .isEqualTo(error(NOT_A_FILE, "/a", 1));
    }

    @Test
    void deletesEmptyDirectory() {
        keys.makeDirectory("/a");

        V2Event event = keys.applies(store -> store.delete(key("/a"), Deletion.EMPTY_DIRECTORY, NOW));

        assertThat(event).isEqualTo(event(DELETE, directory("/a", 2, 1), directory("/a", 1, 1)));
        assertThat(keys.keys()).isEmpty();
    }

    @Test
    void rejectsNonRecursiveDeleteOfNonEmptyDirectory() {
        keys.set("/a/b", "1");

        assertThat(keys.rejects(store -> store.delete(key("/a"), Deletion.EMPTY_DIRECTORY, NOW)))
                .isEqualTo(error(DIRECTORY_NOT_EMPTY, "/a", 1));
    }

    @Test
    void directoryWithOnlyHiddenChildrenIsNotEmpty() {
        keys.set("/a/_b", "1");

        assertThat(keys.rejects(store -> store.delete(key("/a"), Deletion.EMPTY_DIRECTORY, NOW)))
                .isEqualTo(error(DIRECTORY_NOT_EMPTY, "/a", 1));
    }

    @Test
    void recursiveDeleteEmitsOneEvent() {
        keys.set("/a/b/c", "1", in(10));
        keys.set("/a/_d", "2", in(20));
        keys.set("/ab", "3");

        V2Event event = keys.delete("/a");

        assertThat(event).isEqualTo(event(DELETE, directory("/a", 4, 1), directory("/a", 1, 1)));
        assertThat(keys.keys()).containsExactly("/ab");
        assertThat(keys.store().expiringKeys()).isEmpty();
    }

    @Test
    void deletedDirectoryCanBeRecreatedAsFile() {
        keys.makeDirectory("/a");
        keys.delete("/a");

        assertThat(keys.set("/a", "1")).isEqualTo(event(SET, file("/a", "1", 3, 3)));
    }

    @Test
    void deleteReportsRemovedDescendants() {
        keys.set("/a/b/c", "1");
        keys.set("/ab", "1");

        KeyChange change = keys.store().delete(key("/a"), Deletion.RECURSIVE, NOW);

        assertThat(change).isInstanceOf(KeyChange.Done.class);
        KeyChange.Applied applied = ((KeyChange.Done) change).applied();
        assertThat(applied.removedDescendant(key("/a/b"))).isTrue();
        assertThat(applied.removedDescendant(key("/a/b/c"))).isTrue();
        assertThat(applied.removedDescendant(key("/a"))).isFalse();
        assertThat(applied.removedDescendant(key("/a/b/c/d"))).isFalse();
        assertThat(applied.removedDescendant(key("/a/x"))).isFalse();
        assertThat(applied.removedDescendant(key("/ab"))).isFalse();
        assertThat(applied.removedDescendant(key("/"))).isFalse();
    }

    @Test
    void replacingFileWithDirectoryReportsNoRemovedDescendants() {
        keys.set("/a", "1");

        KeyChange change = keys.store().set(key("/a"), FOLDER, NEVER, NOW);

        assertThat(change).isInstanceOf(KeyChange.Done.class);
        assertThat(((KeyChange.Done) change).applied().removedDescendant(key("/a/b")))
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void settingOrDeletingDirectoryBelowFileFailsWithError104(Deletion deletion) {
        keys.set("/f", "1");

        assertThat(keys.rejects(store -> store.set(key("/f/d"), FOLDER, NEVER, NOW)))
                .isEqualTo(error(NOT_A_DIRECTORY, "/f", 1));
        assertThat(keys.rejects(store -> store.delete(key("/f/d"), deletion, NOW)))
                .isEqualTo(error(NOT_A_DIRECTORY, "/f", 1));
    }
}
