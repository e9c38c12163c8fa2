package io.e3fx.node.v2;

import static io.e3fx.node.v2.Expiry.NEVER;
import static io.e3fx.node.v2.V2ErrorCode.KEY_ALREADY_EXISTS;
import static io.e3fx.node.v2.V2ErrorCode.KEY_NOT_FOUND;
import static io.e3fx.node.v2.V2ErrorCode.NOT_A_DIRECTORY;
import static io.e3fx.node.v2.V2Event.Action.CREATE;
import static io.e3fx.node.v2.V2Event.Action.DELETE;
import static io.e3fx.node.v2.V2Event.Action.SET;
import static io.e3fx.node.v2.V2Event.Action.UPDATE;
import static io.e3fx.node.v2.V2StoreRun.NOW;
import static io.e3fx.node.v2.V2StoreRun.directory;
import static io.e3fx.node.v2.V2StoreRun.error;
import static io.e3fx.node.v2.V2StoreRun.event;
import static io.e3fx.node.v2.V2StoreRun.file;
import static io.e3fx.node.v2.V2StoreRun.key;
import static io.e3fx.node.v2.V2StoreRun.removedFile;
import static io.e3fx.node.v2.V2StoreRun.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests setting, creating, updating and deleting files. */
class V2StoreWriteTest {
    private final V2StoreRun keys = new V2StoreRun();

    @Test
    void emptyStoreIsAtIndexZero() {
        assertThat(keys.store().etcdIndex()).isZero();
        assertThat(keys.keys()).isEmpty();
    }

    @Test
    void setCreatesFileWithoutPrevNode() {
        V2Event event = keys.set("/a", "1");

        assertThat(event).isEqualTo(event(SET, file("/a", "1", 1, 1)));
        assertThat(keys.image("/a")).isEqualTo(file("/a", "1", 1, 1));
    }

    @Test
    void setOverFileResetsCreatedIndex() {
        keys.set("/a", "1");

        V2Event event = keys.set("/a", "2");

        assertThat(event).isEqualTo(event(SET, file("/a", "2", 2, 2), file("/a", "1", 1, 1)));
        assertThat(keys.image("/a")).isEqualTo(file("/a", "2", 2, 2));
    }

    @Test
    void setWithSameValueSucceeds() {
        keys.set("/a", "1");

        assertThat(keys.set("/a", "1")).isEqualTo(event(SET, file("/a", "1", 2, 2), file("/a", "1", 1, 1)));
    }

    @Test
    void emptyValueIsKept() {
        assertThat(keys.set("/a", "")).isEqualTo(event(SET, file("/a", "", 1, 1)));
    }

    @Test
    void createsMissingParentsWithSameIndexAsKey() {
        keys.set("/z", "0");
        keys.set("/a/b/c", "1");

        assertThat(keys.keys()).containsExactly("/a", "/a/b", "/a/b/c", "/z");
        assertThat(keys.image("/a")).isEqualTo(directory("/a", 2, 2));
        assertThat(keys.image("/a/b")).isEqualTo(directory("/a/b", 2, 2));
    }

    @Test
    void existingParentsKeepTheirIndexes() {
        keys.set("/a/b", "1");
        keys.set("/a/c", "2");
        keys.delete("/a/b");

        assertThat(keys.image("/a")).isEqualTo(directory("/a", 1, 1));
    }

    @Test
    void rejectsSetBelowFileWithError104AndReportsFilePath() {
        keys.set("/a/f", "1");

        assertThat(keys.rejects(store -> store.set(key("/a/f/b/c"), value("2"), NEVER, NOW)))
                .isEqualTo(error(NOT_A_DIRECTORY, "/a/f", 1));
    }

    @Test
    void createsFile() {
        V2Event event = keys.applies(store -> store.create(key("/a/b"), value("1"), NEVER, NOW));

        assertThat(event).isEqualTo(event(CREATE, file("/a/b", "1", 1, 1)));
        assertThat(keys.image("/a")).isEqualTo(directory("/a", 1, 1));
    }

    @Test
    void rejectsCreateOverFileWithError105() {
        keys.set("/a", "1");

        assertThat(keys.rejects(store -> store.create(key("/a"), value("2"), NEVER, NOW)))
                .isEqualTo(error(KEY_ALREADY_EXISTS, "/a", 1));
    }

    @Test
    void rejectsCreateOverDirectoryWithError105() {
        keys.makeDirectory("/a");

        assertThat(keys.rejects(store -> store.create(key("/a"), value("2"), NEVER, NOW)))
                .isEqualTo(error(KEY_ALREADY_EXISTS, "/a", 1));
    }

    @Test
    void rejectsCreateBelowFileWithError104() {
        keys.set("/f", "1");

        assertThat(keys.rejects(store -> store.create(key("/f/a"), value("2"), NEVER, NOW)))
                .isEqualTo(error(NOT_A_DIRECTORY, "/f", 1));
    }

    @Test
    void updateKeepsTheCreatedIndex() {
        keys.set("/a", "1");

        V2Event event = keys.applies(store -> store.update(key("/a"), value("2"), NEVER, NOW));

        assertThat(event).isEqualTo(event(UPDATE, file("/a", "2", 2, 1), file("/a", "1", 1, 1)));
        assertThat(keys.image("/a")).isEqualTo(file("/a", "2", 2, 1));
    }

    @Test
    void updateOfMissingKeyReportsFirstMissingSegment() {
        keys.makeDirectory("/a");

        assertThat(keys.rejects(store -> store.update(key("/a/b/c"), value("1"), NEVER, NOW)))
                .isEqualTo(error(KEY_NOT_FOUND, "/a/b", 1));
        assertThat(keys.keys()).containsExactly("/a");
    }

    @Test
    void rejectsUpdateBelowFileWithError104() {
        keys.set("/f", "1");

        assertThat(keys.rejects(store -> store.update(key("/f/a"), value("2"), NEVER, NOW)))
                .isEqualTo(error(NOT_A_DIRECTORY, "/f", 1));
    }

    @ParameterizedTest
    @EnumSource
    void fileIsDeletedByEveryKindOfDelete(Deletion deletion) {
        keys.set("/a", "1");

        V2Event event = keys.applies(store -> store.delete(key("/a"), deletion, NOW));

        assertThat(event).isEqualTo(event(DELETE, removedFile("/a", 2, 1), file("/a", "1", 1, 1)));
        assertThat(keys.keys()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void rejectsDeleteOfMissingKeyWithError100(Deletion deletion) {
        keys.makeDirectory("/a");

        assertThat(keys.rejects(store -> store.delete(key("/a/b/c"), deletion, NOW)))
                .isEqualTo(error(KEY_NOT_FOUND, "/a/b", 1));
    }

    @ParameterizedTest
    @EnumSource
    void rejectsDeleteBelowFileWithError104(Deletion deletion) {
        keys.set("/f", "1");

        assertThat(keys.rejects(store -> store.delete(key("/f/a"), deletion, NOW)))
                .isEqualTo(error(NOT_A_DIRECTORY, "/f", 1));
    }

    @Test
    void deleteOfLastChildLeavesTheDirectory() {
        keys.set("/a/b", "1");
        keys.delete("/a/b");

        assertThat(keys.keys()).containsExactly("/a");
    }

    @Test
    void setAfterDeleteCreatesNewKey() {
        keys.set("/a", "1");
        keys.delete("/a");

        assertThat(keys.set("/a", "2")).isEqualTo(event(SET, file("/a", "2", 3, 3)));
    }

    @Test
    void getOfMissingKeyReportsFirstMissingSegment() {
        keys.set("/a/f", "1");

        assertThat(keys.store().get(key("/a/b/c"))).isEqualTo(new Lookup.Missing(error(KEY_NOT_FOUND, "/a/b", 1)));
        assertThat(keys.store().get(key("/a/f/b"))).isEqualTo(new Lookup.Missing(error(NOT_A_DIRECTORY, "/a/f", 1)));
    }

    @Test
    void isImmutable() {
        keys.set("/a/b", "1");
        V2Store before = keys.store();

        keys.set("/a/b", "2");
        keys.delete("/a");

        assertThat(V2StoreRun.contents(before, NOW))
                .containsOnly(entry(key("/a"), directory("/a", 1, 1)), entry(key("/a/b"), file("/a/b", "1", 1, 1)));
    }

    @Test
    void advancingIndexChangesNeitherKeysNorEvents() {
        V2Store store = V2Store.EMPTY.withIndexConsumed().withIndexConsumed();

        assertThat(store.etcdIndex()).isEqualTo(2);
        assertThat(store.history().events()).isEmpty();
        assertThat(store.root()).isEqualTo(V2Store.EMPTY.root());
    }

    @Test
    void preservesInvalidUtf8() {
        Bytes odd = Bytes.copyOf(new byte[] {(byte) 0xff, 0, (byte) 0xe2}, 0, 3);
        KeyPath path = KeyPath.ROOT.child(odd);

        keys.applies(store -> store.set(path, new Content.Value(odd), NEVER, NOW));

        assertThat(keys.store().get(path)).isEqualTo(new Lookup.Found(new TreeNode.File(odd, 1, 1, NEVER)));
    }
}
