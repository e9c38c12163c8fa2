package io.e3fx.app.format;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.KubernetesObject;
import java.util.Optional;

/**
 * The two sides of a diff, decoded for reading.
 *
 * @param before the text of the old value
 * @param after the text of the new value
 */
public record DiffTexts(String before, String after) {

    /**
     * Decodes both values into texts for a diff. Different values may decode to the same text. In that case, this
     * method tries again with Kubernetes' {@code managedFields} included. As a last resort it returns hex dumps, unless
     * they would reveal a masked Secret.
     */
    public static DiffTexts of(Bytes before, Bytes after, Disclosure disclosure) {
        DiffTexts texts = decode(before, after, disclosure);
        if (before.equals(after) || texts.differ()) {
            return texts;
        }
        texts = decode(before, after, new Disclosure(true, disclosure.secrets()));
        boolean isMasked = !disclosure.secrets()
                && KubernetesObject.of(before)
                        .filter(KubernetesObject::isSecret)
                        .isPresent();
        return texts.differ() || isMasked
                ? texts
                : new DiffTexts(HexDump.of(before.toArray()), HexDump.of(after.toArray()));
    }

    private boolean differ() {
        return !before.equals(after);
    }

    private static DiffTexts decode(Bytes before, Bytes after, Disclosure disclosure) {
        return new DiffTexts(side(before, after, disclosure, "before"), side(after, before, disclosure, "after"))
                .formatted()
                .readable();
    }

    /** Shows JSON's Unicode escapes as characters, unless they are the only difference. */
    DiffTexts readable() {
        DiffTexts texts = new DiffTexts(JsonEscapes.readable(before), JsonEscapes.readable(after));
        return texts.differ() == differ() ? texts : this;
    }

    /**
     * Formats JSON, with the fields of both sides in one order. If the data is equal, the result shows the difference
     * that remains: in the order, or else in the spacing.
     */
    private DiffTexts formatted() {
        Optional<Setting> old = JsonSettings.parse(before);
        Optional<Setting> now = JsonSettings.parse(after);
        if (old.isEmpty() || now.isEmpty()) {
            DiffTexts texts = new DiffTexts(expanded(before, old), expanded(after, now));
            return texts.differ() ? texts : this;
        }
        Optional<String> left = JsonFormatter.format(old.get());
        Optional<String> right = old.get().hasDataOf(now.get())
                ? JsonFormatter.format(now.get())
                : JsonFormatter.inOrderOf(now.get(), old.get());
        return left.isPresent() && right.isPresent() && !left.equals(right)
                ? new DiffTexts(left.get(), right.get())
                : this;
    }

    private static String expanded(String text, Optional<Setting> json) {
        return json.filter(Setting::isOneLine).flatMap(JsonFormatter::format).orElse(text);
    }

    private static String side(Bytes value, Bytes otherValue, Disclosure disclosure, String name) {
        Optional<KubernetesObject> other = KubernetesObject.of(otherValue);
        return KubernetesObject.of(value)
                .flatMap(object -> object.diffYaml(disclosure, other.orElse(object), name))
                .orElseGet(() -> ByteKind.readable(value));
    }
}
