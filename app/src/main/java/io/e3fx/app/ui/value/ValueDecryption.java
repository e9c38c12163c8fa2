package io.e3fx.app.ui.value;

import io.e3fx.app.format.ByteKind;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.Decryption;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.time.Duration;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Decrypts the shown value in the background. Only the read-only object view uses the plaintext. Confined to the FX thread. */
final class ValueDecryption {

    private final ValueChoices choices;
    private final Deferred work;
    private final ReadOnlyObjectWrapper<Optional<Decryption>> result = new ReadOnlyObjectWrapper<>(Optional.empty());

    ValueDecryption(ValueContext context) {
        choices = context.choices();
        work = new Deferred(context.background());
    }

    void start(TreePath key, Bytes encrypted, Runnable done) {
        EncryptionKeys keys = choices.encryption();
        work.run(Duration.ZERO, () -> keys.open(key.key(), encrypted), opened -> {
            result.set(Optional.of(opened));
            done.run();
        });
    }

    void finish() {
        work.finish();
    }

    void clear() {
        work.cancel();
        result.set(Optional.empty());
    }

    ReadOnlyObjectProperty<Optional<Decryption>> resultProperty() {
        return result.getReadOnlyProperty();
    }

    /** Why the value cannot be decrypted, if it is encrypted and that has failed. */
    Optional<Decryption.Failed> failure() {
        return result.get().filter(Decryption.Failed.class::isInstance).map(Decryption.Failed.class::cast);
    }

    /** The value's plaintext, if it is encrypted and the keys open it. */
    Optional<Bytes> plaintext() {
        return result.get().orElse(null) instanceof Decryption.Plain(Bytes plain)
                ? Optional.of(plain)
                : Optional.empty();
    }

    /** An opened value is read as an object, and edited as the bytes that are stored. */
    ByteKind kind(ByteKind stored) {
        return plaintext().isPresent() ? ByteKind.KUBERNETES : stored;
    }
}
