package io.e3fx.app.keys.search;

import io.e3fx.app.keys.drafts.Draft;
import io.e3fx.app.keys.drafts.DraftLimits;
import io.e3fx.app.ui.value.Replacement;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The drafts that a replacement makes of some keys' current values. Immutable. */
sealed interface ReplacedValues {

    /** The drafts, and the values that have none or still have matches. */
    record Drafted(List<Draft> drafts, List<Omission> omissions) implements ReplacedValues {}

    /** The replacement is invalid. The message comes from its parser. */
    record Invalid(String message) implements ReplacedValues {}

    /** The drafts would exceed {@link DraftLimits}. */
    record TooLarge() implements ReplacedValues {}

    /** A value in which not everything is replaced. */
    sealed interface Omission {
        TreePath key();

        record Unchanged(TreePath key, Replacement.Reason reason) implements Omission {}

        record Partial(TreePath key, int skippedCount) implements Omission {}

        record Missing(TreePath key) implements Omission {}

        record HasDraft(TreePath key) implements Omission {}

        record NotWritable(TreePath key) implements Omission {}
    }

    /** A key, and the charset of its value. */
    record Source(TreePath key, Charset charset) {}

    /** Reads the keys, a few at a time, and never writes. Blocks. */
    static ReplacedValues read(KeyAccess keys, List<Source> sources, Replacement replacement)
            throws EtcdException, InterruptedException {
        List<Draft> drafts = new ArrayList<>();
        List<Omission> omissions = new ArrayList<>();
        Map<Key, KeyEntry> batch = new HashMap<>();
        for (int i = 0; i < sources.size(); i++) {
            if (i % HitValues.MAX_KEYS_PER_REQUEST == 0) {
                List<Key> names = sources.stream()
                        .skip(i)
                        .limit(HitValues.MAX_KEYS_PER_REQUEST)
                        .map(source -> source.key().key())
                        .toList();
                batch.clear();
                HitValues.entries(keys, names).forEach(entry -> batch.put(entry.key(), entry));
            }
            TreePath key = sources.get(i).key();
            KeyEntry entry = batch.get(key.key());
            if (entry == null) {
                omissions.add(new Omission.Missing(key));
                continue;
            }
            switch (replacement.in(
                    entry.value().orElse(Bytes.EMPTY), sources.get(i).charset())) {
                case Replacement.Result.Invalid(String message) -> {
                    return new Invalid(message);
                }
                case Replacement.Result.Unchanged(var reason) -> omissions.add(new Omission.Unchanged(key, reason));
                case Replacement.Result.Replaced _
                when !DraftLimits.DEFAULTS.hasCapacity(drafts) -> {
                    return new TooLarge();
                }
                case Replacement.Result.Replaced(Bytes value, int skippedCount) -> {
                    drafts.add(new Draft(new KeyRow(key, entry), value));
                    if (skippedCount > 0) {
                        omissions.add(new Omission.Partial(key, skippedCount));
                    }
                }
            }
        }
        return new Drafted(drafts, omissions);
    }
}
