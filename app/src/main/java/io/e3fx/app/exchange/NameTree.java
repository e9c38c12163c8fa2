package io.e3fx.app.exchange;

import io.e3fx.launcher.client.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Names that are separated, as directories within each other. */
sealed interface NameTree {

    /** A value. */
    record Leaf(Bytes value) implements NameTree {}

    /** A directory; it may grow while it is made. */
    record Branch(Map<String, NameTree> children) implements NameTree {}

    /** The tree of these, of which none is a directory, too. */
    static NameTree of(List<FileEntry> entries, char separator) {
        Branch root = new Branch(new LinkedHashMap<>());
        Pattern separated = Pattern.compile(Pattern.quote(String.valueOf(separator)));
        for (FileEntry entry : entries) {
            String[] names = separated.split(entry.name().text(), -1);
            Branch at = root;
            for (int i = 0; i < names.length - 1; i++) {
                at = (Branch) at.children().computeIfAbsent(names[i], _ -> new Branch(new LinkedHashMap<>()));
            }
            at.children().put(names[names.length - 1], new Leaf(entry.value()));
        }
        return root;
    }
}
