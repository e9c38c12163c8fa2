package io.e3fx.app.local;

import io.e3fx.app.ui.Texts;
import java.util.List;

/** A text field for the etcd flags that are passed to all members of a local cluster. */
final class FlagsField extends SettingField {

    FlagsField(List<String> flags, Texts texts) {
        super("cluster-flags", texts.get("clusterFlags.field"), String.join(" ", flags));
        input().setPromptText(texts.get("clusterFlags.prompt"));
    }

    /**
     * Returns the flags, without validating them. The text is split only before words that start with a hyphen, so a
     * value with spaces needs no quotes.
     */
    List<String> value() {
        return input().getText().isBlank()
                ? List.of()
                : List.of(input().getText().strip().split("\\s+(?=-)", -1));
    }
}
