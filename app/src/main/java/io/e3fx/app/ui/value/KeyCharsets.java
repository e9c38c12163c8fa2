package io.e3fx.app.ui.value;

import io.e3fx.app.format.EncodedText;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The charsets that the user selected in one pane. Unlike {@link ValueChoices}, they are not shared, because the same
 * key may have another charset in another cluster. Confined to the FX thread.
 */
public final class KeyCharsets {

    private final Map<TreePath, Charset> selected = new HashMap<>();

    /** The edited texts with a character that their charset lacks, whose drafts are in UTF-8 for that reason. */
    private final Map<TreePath, EncodedText> unstorable = new HashMap<>();

    void select(TreePath key, Charset charset) {
        selected.put(key, charset);
    }

    public Charset selected(TreePath key) {
        return selected.getOrDefault(key, StandardCharsets.UTF_8);
    }

    /** Notes the latest text of the key's draft. */
    void edited(TreePath key, EncodedText draft) {
        if (draft.missingAt().isPresent()) {
            unstorable.put(key, draft);
        } else {
            unstorable.remove(key);
        }
    }

    /** Whether this is the key's draft, and has a character that the key's charset lacks. */
    public boolean lacksCharacter(TreePath key, Bytes draft) {
        EncodedText known = unstorable.get(key);
        return known != null && known.bytes().equals(draft);
    }

    /** Notes the charset of a draft that is about to be restored. */
    public void restore(TreePath key, Bytes draft, Charset charset, boolean lacksCharacter) {
        if (!charset.equals(StandardCharsets.UTF_8)) {
            select(key, charset);
        }
        if (lacksCharacter) {
            edited(key, EncodedText.encode(draft.text(), charset));
        } else {
            unstorable.remove(key);
        }
    }

    /** Reads a value in the key's charset, or as UTF-8 if it is not valid in that charset. */
    EncodedText read(TreePath key, Bytes value, boolean isDraft) {
        return Optional.ofNullable(unstorable.get(key))
                .filter(draft -> isDraft && draft.bytes().equals(value))
                .or(() -> Optional.ofNullable(selected.get(key)).flatMap(charset -> EncodedText.decode(value, charset)))
                .orElseGet(() -> EncodedText.of(value));
    }
}
