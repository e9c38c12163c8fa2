package io.e3fx.app.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.Deletion.DeletedKey;
import io.e3fx.launcher.client.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeletedValuesTest {

    private final FakeRevisions revisions = new FakeRevisions();

    @Test
    void eachKeyIsReadAtTheRevisionBeforeItsDeletion() throws Exception {
        revisions.add(Map.of("/a", "a1", "/b", "b1"));
        revisions.add(Map.of("/b", "b2"));
        DeletedValues.Read read = (DeletedValues.Read) read(List.of(deleted("/b", 3, 2), deleted("/a", 2, 2)));
        assertThat(read.nodes()).map(node -> node.value().orElseThrow().text()).containsExactly("b2", "a1");
    }

    @Test
    void batchesAreBoundedByKeysAndBytes() throws Exception {
        Map<String, String> entries = new HashMap<>();
        List<DeletedKey> keys = new ArrayList<>();
        for (int i = 0; i < 133; i++) {
            entries.put("/" + i, "");
            keys.add(deleted("/" + i, 2, i == 130 ? DeletedValues.MAX_BATCH_BYTES : 1));
        }
        revisions.add(entries);
        assertThat(read(keys)).isInstanceOf(DeletedValues.Read.class);
        assertThat(revisions.batches()).containsExactly("128@1", "2@1", "1@1", "2@1");
    }

    @Test
    void aCompactionOrAMissingKeyYieldsNoValues() throws Exception {
        revisions.add(Map.of("/a", "1", "/b", "1"));
        revisions.add(Map.of("/b", "1"));
        assertThat(read(List.of(deleted("/a", 2, 1), deleted("/c", 2, 1)))).isEqualTo(new DeletedValues.Incomplete());
        revisions.compact(2);
        assertThat(read(List.of(deleted("/b", 3, 1), deleted("/a", 2, 1))))
                .isEqualTo(new DeletedValues.Failed(FakeRevisions.COMPACTED));
    }

    private DeletedValues read(List<DeletedKey> keys) throws InterruptedException {
        return DeletedValues.read(revisions, keys, _ -> {});
    }

    private static DeletedKey deleted(String key, long revision, int valueBytes) {
        return new DeletedKey(Key.of(key), revision, valueBytes, false);
    }
}
