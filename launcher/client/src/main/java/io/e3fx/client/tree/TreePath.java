package io.e3fx.client.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * A place in the tree of prefixes. One {@link Key} can have several paths, which differ in {@code separator} or
 * {@code isOwnKey}. A directory is named like a key: {@code /a} holds the keys that begin with {@code /a/}. The root holds
 * all keys, with or without a leading separator. Immutable.
 *
 * @param bytes the exact key; empty for the root, since no key is empty
 * @param separator where the tree splits the key; one of {@link #SEPARATORS}
 * @param isOwnKey whether this is a directory's "own key": a key with the same name as a directory, which the tree lists
 *     inside that directory
 */
public record TreePath(Bytes bytes, char separator, boolean isOwnKey) implements Comparable<TreePath> {

    /** The default separator. The v2 API supports no other. */
    public static final char SLASH = '/';

    /** The separators that a user may select, the default first. */
    public static final String SEPARATORS = "/:.-_|#";

    /** The directory of all keys. */
    public static final TreePath ROOT = new TreePath(Bytes.EMPTY, SLASH, false);

    private static final String ROOT_TEXT = "/";

    public TreePath {
        if (SEPARATORS.indexOf(separator) < 0) {
            throw new IllegalArgumentException("invalid separator: " + separator);
        }
        if (bytes.isEmpty()) {
            separator = SLASH;
            isOwnKey = false;
        }
    }

    public static TreePath of(Bytes bytes, char separator) {
        return new TreePath(bytes, separator, false);
    }

    /** The key with this literal text, split at slashes; {@code /} is the root. */
    public static TreePath of(String text) {
        return text.equals(ROOT_TEXT) ? ROOT : of(Bytes.of(text), SLASH);
    }

    /**
     * The key or directory that a user has typed; the inverse of {@link #toString}. Outside of quotes, surrounding whitespace
     * and a trailing separator are dropped.
     */
    public static TreePath parse(String typed, char separator) {
        String text = typed.strip();
        if (text.equals(ROOT_TEXT)) {
            return ROOT;
        }
        boolean isOpen = text.length() > 1 && text.charAt(text.length() - 1) == separator;
        return of(Bytes.parse(isOpen ? text.substring(0, text.length() - 1) : text), separator);
    }

    /** Returns the directory that the write deletes; the inverse of {@link #deleteAll}. */
    public static TreePath deletedBy(Write.DeletePrefix delete) {
        return ofPrefix(delete.prefix());
    }

    /** The inverse of {@link #prefix}. */
    public static TreePath ofPrefix(Bytes prefix) {
        int last = prefix.size() - 1;
        return prefix.isEmpty() ? ROOT : of(prefix.slice(0, last), (char) prefix.toArray()[last]);
    }

    public Key key() {
        return new Key(bytes);
    }

    /**
     * Returns the write that deletes all keys in this directory, and also the key that has the same name as the
     * directory.
     */
    public Write.DeletePrefix deleteAll(OptionalLong maxRevision) {
        return new Write.DeletePrefix(key(), prefix(), maxRevision);
    }

    public Write.DeletePrefix deleteAll() {
        return deleteAll(OptionalLong.empty());
    }

    public boolean isRoot() {
        return bytes.isEmpty();
    }

    /** Returns the prefix of all keys in this directory. */
    public Bytes prefix() {
        return isRoot() ? bytes : bytes.concat(Bytes.of(String.valueOf(separator)));
    }

    /**
     * Returns the range of the keys below this directory. It excludes the key that has the same name as the directory.
     */
    public KeyRange range() {
        return KeyRange.withPrefix(prefix());
    }

    /**
     * Returns {@link #range}, plus a range for the key that has the same name as this directory. The root has no such
     * key.
     */
    public List<KeyRange> ranges() {
        return isRoot() ? List.of(range()) : List.of(range(), KeyRange.of(key()));
    }

    /**
     * Returns the path of this directory's "own key", which is the key with the same name as the directory. The tree
     * lists that key inside the directory.
     */
    public TreePath asOwnKey() {
        return new TreePath(bytes, separator, true);
    }

    /** Returns this path without its mark as a directory's own key; the inverse of {@link #asOwnKey}. */
    public TreePath asPlainPath() {
        return of(bytes, separator);
    }

    /** Returns the same key's path in a tree with that separator. */
    public TreePath splitAt(char other) {
        return other == separator ? this : of(bytes, other);
    }

    /** The directory that lists this key; the root is its own parent. */
    public TreePath parent() {
        return of(isOwnKey ? bytes : bytes.slice(0, Math.max(0, bytes.lastIndexOf(separator))), separator);
    }

    /** The directories above this key, from the root down. */
    public List<TreePath> ancestors() {
        List<TreePath> above = new ArrayList<>();
        for (TreePath key = this; !key.isRoot(); key = key.parent()) {
            above.add(key.parent());
        }
        return above.reversed();
    }

    /** Returns the child of this directory with the given name. A child of the root gets a leading slash. */
    public TreePath child(String name) {
        return of((isRoot() ? Bytes.of(ROOT_TEXT) : prefix()).concat(Bytes.of(name)), separator);
    }

    /**
     * Returns the direct child of {@code directory} on the path to this key. The directory must be an ancestor of this
     * key.
     */
    public TreePath ancestorDirectlyBelow(TreePath directory) {
        int end = bytes.indexOf(separator, directory.bytes.size() + 1);
        if (end >= 0) {
            return of(bytes.slice(0, end), separator);
        }
        return isOwnKey && !bytes.equals(directory.bytes) ? parent() : this;
    }

    /** Whether this key equals the given directory or lies below it. */
    public boolean isAtOrBelow(TreePath directory) {
        if (directory.isRoot() || equals(directory)) {
            return true;
        }
        int end = directory.bytes.size();
        return !directory.isOwnKey
                && separator == directory.separator
                && bytes.startsWith(directory.bytes)
                && (bytes.size() == end || bytes.has(end, separator));
    }

    /** Returns the deepest path that both paths are at or below. */
    public TreePath commonPath(TreePath other) {
        TreePath common = this;
        while (!other.isAtOrBelow(common)) {
            common = common.parent();
        }
        return common;
    }

    /** The bytes after the last separator. */
    public Bytes name() {
        return bytes.slice(bytes.lastIndexOf(separator) + 1, bytes.size());
    }

    /**
     * Returns the path that this key would have after a move into {@code directory}.
     *
     * @param rootSeparator the separator of the target tree, used if the directory is the root
     */
    public TreePath movedInto(TreePath directory, char rootSeparator) {
        if (!directory.isRoot()) {
            return of(directory.prefix().concat(name()), directory.separator);
        }
        boolean hasSeparator = rootSeparator == separator ? bytes.has(0, separator) : rootSeparator == SLASH;
        String front = hasSeparator || name().isEmpty() ? String.valueOf(rootSeparator) : "";
        return of(Bytes.of(front).concat(name()), rootSeparator);
    }

    /** Returns this key's path after renaming the source to the target. The key must be at or below the source. */
    public TreePath moved(TreePath source, TreePath target) {
        if (equals(source)) {
            return target;
        }
        if (source.isRoot() && target.isRoot()) {
            return this;
        }
        if (bytes.equals(source.bytes)) {
            return target.isRoot() ? movedInto(target, separator) : target.asOwnKey();
        }
        int start = source.bytes.size() + (bytes.has(source.bytes.size(), separator) ? 1 : 0);
        Bytes rest = bytes.slice(start, bytes.size());
        if (target.isRoot()) {
            Bytes front = Bytes.of(separator == SLASH || rest.isEmpty() ? String.valueOf(separator) : "");
            return new TreePath(front.concat(rest), separator, isOwnKey);
        }
        return new TreePath(
                target.prefix().concat(rest.replace(separator, target.separator)), target.separator, isOwnKey);
    }

    /** Returns the label of this key in the tree, which is unique among its siblings. */
    public String label() {
        if (isOwnKey) {
            return "(" + parent().label() + ")";
        }
        Bytes name = bytes.lastIndexOf(separator) > 0 ? name() : bytes;
        if (name.isEmpty() || name.has(0, '(') || name.equals(Bytes.of(ROOT_TEXT))) {
            return isRoot() ? ROOT_TEXT : name.quoted();
        }
        return name.toString();
    }

    /**
     * Returns the key as unquoted text, for use in other programs. Falls back to {@link #toString} if the key has
     * binary data or control characters, which a clipboard or a text field would alter.
     */
    public String text() {
        String text = bytes.text();
        return isRoot() || !bytes.isText() || text.chars().anyMatch(Character::isISOControl) ? toString() : text;
    }

    @Override
    public int compareTo(TreePath other) {
        int order = bytes.compareTo(other.bytes);
        if (order == 0) {
            order = Character.compare(separator, other.separator);
        }
        return order != 0 ? order : Boolean.compare(isOwnKey, other.isOwnKey);
    }

    /** The whole key for display, quoted if it could be mistaken for another one. */
    @Override
    public String toString() {
        return key().toString(separator);
    }
}
