package io.e3fx.node.v2;

import java.util.ArrayList;
import java.util.List;

/**
 * The path of a node in the key tree. Immutable.
 *
 * @param names the path segments, which are non-empty and contain no {@code /}; none for the root
 */
public record KeyPath(List<Bytes> names) {
    public static final KeyPath ROOT = new KeyPath(List.of());

    public KeyPath {
        names = List.copyOf(names);
        for (Bytes name : names) {
            if (name.isEmpty() || name.contains('/')) {
                throw new IllegalArgumentException("invalid key segment: '" + name + "'");
            }
        }
    }

    /** Parses a path from bytes, ignoring leading, trailing and repeated slashes. */
    public static KeyPath parse(byte[] raw) {
        List<Bytes> names = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= raw.length; i++) {
            if (i == raw.length || raw[i] == '/') {
                if (i > start) {
                    names.add(Bytes.copyOf(raw, start, i));
                }
                start = i + 1;
            }
        }
        return names.isEmpty() ? ROOT : new KeyPath(names);
    }

    public boolean isRoot() {
        return names.isEmpty();
    }

    public int depth() {
        return names.size();
    }

    /** Returns the last segment. Must not be called on the root. */
    public Bytes name() {
        return names.getLast();
    }

    public KeyPath child(Bytes name) {
        List<Bytes> longer = new ArrayList<>(names.size() + 1);
        longer.addAll(names);
        longer.add(name);
        return new KeyPath(longer);
    }

    /** Returns the path of the first {@code depth} segments. */
    public KeyPath first(int depth) {
        return depth == names.size() ? this : new KeyPath(names.subList(0, depth));
    }

    /** Whether {@code other} is this path or one of its descendants. */
    public boolean isAtOrAbove(KeyPath other) {
        return other.names.size() >= names.size()
                && other.names.subList(0, names.size()).equals(names);
    }

    /** Whether a segment is hidden (v2 API, "Creating a hidden node"). */
    public static boolean isHidden(Bytes name) {
        return name.at(0) == '_';
    }

    /** The length of the text in bytes: {@code /a/b} has 4; the root's {@code /} has 1. */
    public int textLength() {
        int length = names.isEmpty() ? 1 : 0;
        for (Bytes name : names) {
            length += 1 + name.length();
        }
        return length;
    }

    /** Returns the path as text, with its leading slash. */
    public Bytes text() {
        byte[] text = new byte[textLength()];
        text[0] = '/';
        int at = 0;
        for (Bytes name : names) {
            text[at++] = '/';
            name.copyTo(text, at);
            at += name.length();
        }
        return Bytes.copyOf(text, 0, text.length);
    }

    @Override
    public String toString() {
        return text().toString();
    }
}
