package io.e3fx.app.ui.value;

import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import io.e3fx.keyspace.syntax.Format;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

/** The user's display preferences for values, shared by all panes. Confined to the FX thread. */
public final class ValueChoices {

    /** The maximum number of keys whose format is remembered. Beyond it, the oldest entry is evicted. */
    static final int MAX_KEYS = 1_000;

    private final BooleanProperty wraps = new SimpleBooleanProperty(true);
    private final BooleanProperty formatsJson = new SimpleBooleanProperty(true);
    private final ReadOnlyObjectWrapper<EncryptionKeys> encryption = new ReadOnlyObjectWrapper<>(EncryptionKeys.NONE);
    private final Map<TreePath, Format> formats = new LinkedHashMap<>();

    /** Whether lines wrap at the edge of the pane. */
    public BooleanProperty wrapsProperty() {
        return wraps;
    }

    /** Whether JSON that is stored on one line is shown formatted. */
    public BooleanProperty formatsJsonProperty() {
        return formatsJson;
    }

    /** The keys that open values which Kubernetes has encrypted. They are never stored. */
    public ReadOnlyObjectProperty<EncryptionKeys> encryptionProperty() {
        return encryption.getReadOnlyProperty();
    }

    public EncryptionKeys encryption() {
        return encryption.get();
    }

    void addEncryption(EncryptionKeys keys) {
        encryption.set(encryption.get().and(keys));
    }

    /** The format that the user selected for the key, if any. */
    public Optional<Format> format(TreePath key) {
        return Optional.ofNullable(formats.get(key));
    }

    /** Sets the key's format; empty restores automatic detection. */
    void selectFormat(TreePath key, Optional<Format> format) {
        formats.remove(key);
        format.ifPresent(selected -> formats.put(key, selected));
        if (formats.size() > MAX_KEYS) {
            formats.remove(formats.keySet().iterator().next());
        }
    }
}
