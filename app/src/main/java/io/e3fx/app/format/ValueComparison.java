package io.e3fx.app.format;

import io.e3fx.app.format.ValueChange.Part;
import io.e3fx.app.format.ValueChange.SameData;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.KubernetesObject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Computes a {@link ValueChange}. Not thread-safe. */
final class ValueComparison {

    /** The names of fields that programs update with every write. */
    private static final Pattern BOOKKEEPING = Pattern.compile(
            "(?i)(?:^|\\.)(?:.*(?:updated?|modified|modify|renew|heartbeat|transition)[-_]?(?:time|at|on)?|.*timestamp|mtime|revision|generation|observedGeneration)$");

    /** Only the end of a path is matched against {@link #BOOKKEEPING}. */
    private static final int MAX_MATCHED_CHARS = 30;

    private final List<Part> parts = new ArrayList<>();
    private final List<Part> bookkeeping = new ArrayList<>();
    private int count;
    private boolean isReordered;
    private boolean hasChangedBlock;

    private ValueComparison() {}

    static ValueChange compare(Key key, Bytes before, Bytes after) {
        if (before.equals(after)) {
            return new ValueChange.Identical();
        }
        ValueChange binary = new ValueChange.Binary(before.size(), after.size());
        Optional<KubernetesObject> old = KubernetesObject.of(before);
        Optional<KubernetesObject> now = KubernetesObject.of(after);
        if (old.isPresent() && now.isPresent()) {
            return ofObjects(old.get(), now.get()).orElse(binary);
        }
        boolean isText = ByteKind.of(before) == ByteKind.TEXT && ByteKind.of(after) == ByteKind.TEXT;
        if (isText) {
            return ofTexts(key, before.text(), after.text());
        }
        // The other value may be a copy of the Secret that is too corrupt to be recognized and masked.
        if (Stream.of(old, now).flatMap(Optional::stream).anyMatch(KubernetesObject::isSecret)) {
            return binary;
        }
        Optional<String> oldText = ByteKind.decoded(before, 0);
        Optional<String> newText = ByteKind.decoded(after, 0);
        boolean isReadable = oldText.isPresent() && newText.isPresent() && !oldText.equals(newText);
        return isReadable ? ofTexts(key, oldText.get(), newText.get()) : binary;
    }

    /** Managed fields are compared only if nothing else differs. */
    private static Optional<ValueChange> ofObjects(KubernetesObject before, KubernetesObject after) {
        for (Disclosure shown : List.of(Disclosure.NONE, new Disclosure(true, false))) {
            Optional<Setting> old = before.diffJson(shown, after, "before").flatMap(JsonSettings::parse);
            Optional<Setting> now = after.diffJson(shown, before, "after").flatMap(JsonSettings::parse);
            if (old.isPresent()
                    && now.isPresent()
                    && ofJson(old.get(), now.get()) instanceof ValueChange.Fields fields) {
                return Optional.of(new ValueChange.Fields(fields.parts(), fields.count(), Optional.empty()));
            }
        }
        return Optional.empty();
    }

    private record Roots(Setting before, Setting after) {}

    /**
     * Empty unless both texts have settings in one syntax, and those tell the whole change. YAML must also have one document on
     * both sides, or several.
     */
    private static Optional<Roots> roots(Key key, String before, String after) {
        String name = key.bytes().text();
        return Outline.of(name, before)
                .flatMap(old -> Outline.of(name, after).map(now -> new Roots(old.root(), now.root())))
                .filter(both -> both.before.syntax() == both.after.syntax())
                .filter(both -> both.before.properties().equals(both.after.properties()))
                .filter(both -> Surroundings.areAlike(name, both.before, both.after));
    }

    static boolean haveSameSettings(Key key, String before, String after) {
        return roots(key, before, after)
                .filter(both -> both.before.hasDataOf(both.after))
                .isPresent();
    }

    private static ValueChange ofTexts(Key key, String before, String after) {
        Optional<Roots> roots = roots(key, before, after);
        if (roots.isPresent() && isStrictJson(roots.get().before) && isStrictJson(roots.get().after)) {
            return ofJson(roots.get().before, roots.get().after);
        }
        if (roots.isEmpty() || lines(before).equals(lines(after))) {
            return ofLines(new DiffTexts(before, after).readable());
        }
        ValueComparison found = new ValueComparison();
        found.compare("", roots.get().before, roots.get().after);
        if (found.count == 0) {
            return found.isReordered ? SameData.ORDER_OR_COMMENTS : SameData.COMMENTS;
        }
        if (found.hasChangedBlock && !found.isReordered) {
            // The lines of an embedded script or file say more than an excerpt of it as one string.
            return ofLines(new DiffTexts(before, after).readable());
        }
        return found.fields(found.isReordered ? Optional.of(SameData.ORDER) : Optional.empty());
    }

    private static boolean isStrictJson(Setting root) {
        return root.syntax() == Syntax.JSON && !JsonSettings.hasComments(root);
    }

    private static ValueChange ofJson(Setting before, Setting after) {
        ValueComparison found = new ValueComparison();
        found.compare("", before, after);
        if (found.count == 0) {
            return found.isReordered ? SameData.ORDER : SameData.SPACING;
        }
        Optional<SameData> layout = Optional.empty();
        if (before.isOneLine() != after.isOneLine()) {
            layout = Optional.of(SameData.SPACING);
        } else if (found.isReordered) {
            layout = Optional.of(SameData.ORDER);
        }
        return found.fields(layout);
    }

    private ValueChange fields(Optional<SameData> layout) {
        return new ValueChange.Fields(
                Stream.concat(parts.stream(), bookkeeping.stream())
                        .limit(ValueChange.MAX_PARTS)
                        .toList(),
                count,
                layout);
    }

    private void compare(String path, Setting before, Setting after) {
        if (!before.isContainerLike(after)) {
            if (!before.hasDataOf(after) && !compareEmbedded(path, before, after)) {
                addField(path, Optional.of(before), Optional.of(after));
                hasChangedBlock |= isBlock(before) && isBlock(after);
            }
            return;
        }
        if (!before.properties().equals(after.properties())) {
            add(path, () -> Part.of(path, properties(before), properties(after)));
        }
        int[] places = after.isObject() ? after.placesIn(before) : elementPlaces(before, after);
        BitSet moved = after.isObject() ? new BitSet() : Anchors.moved(places);
        BitSet paired = new BitSet();
        for (int i = 0; i < places.length; i++) {
            Setting child = after.children().get(i);
            if (places[i] < 0) {
                addField(FieldPath.of(path, after, i), Optional.empty(), Optional.of(child));
                continue;
            }
            isReordered |= after.isObject() && places[i] < paired.length();
            paired.set(places[i]);
            Setting old = before.children().get(places[i]);
            if (!old.hasSpellingOf(child)) {
                compare(FieldPath.of(path, after, i), old, child);
            }
            if (moved.get(i)) {
                addField(FieldPath.of(path, after, i), Optional.empty(), Optional.of(child));
                addField(FieldPath.of(path, before, places[i]), Optional.of(old), Optional.empty());
            }
        }
        for (int i = paired.nextClearBit(0); i < before.children().size(); i = paired.nextClearBit(i + 1)) {
            addField(
                    FieldPath.of(path, before, i), Optional.of(before.children().get(i)), Optional.empty());
        }
    }

    private static boolean isBlock(Setting setting) {
        return !setting.isContainer() && !setting.isOneLine();
    }

    private static Optional<String> properties(Setting container) {
        return Optional.of(Excerpts.visible(container.properties())).filter(text -> !text.isEmpty());
    }

    private static int[] elementPlaces(Setting before, Setting after) {
        int size = after.children().size();
        if (differInOneValue(before, after)) {
            return IntStream.range(0, size).toArray();
        }
        ElementPairing pairing = new ElementPairing(before.children(), after.children());
        // "Added" and "removed" would say nothing about whole documents.
        boolean isByPosition = after.properties().equals(YamlSettings.DOCUMENTS)
                && before.children().size() == size
                && !pairing.isCertain();
        return isByPosition ? IntStream.range(0, size).toArray() : pairing.oldPlaces();
    }

    /** Naming the only value that differs is exact, whichever element has it. */
    private static boolean differInOneValue(Setting before, Setting after) {
        List<Setting> old = before.children();
        List<Setting> now = after.children();
        if (old.size() != now.size() || !before.name().equals(after.name())) {
            return false;
        }
        int[] changed = IntStream.range(0, old.size())
                .filter(i -> !old.get(i).hasSpellingOf(now.get(i)))
                .filter(i -> old.get(i).dataHash() != now.get(i).dataHash())
                .limit(2)
                .toArray();
        return old.isEmpty() || (changed.length == 1 && differInOneValue(old.get(changed[0]), now.get(changed[0])));
    }

    /** Compares JSON inside two strings by field. Returns false if there is none, or if its data is equal. */
    private boolean compareEmbedded(String path, Setting before, Setting after) {
        boolean isText = before.isString() || before.kind() == Setting.Kind.UNTYPED;
        if (!isText || before.kind() != after.kind() || !before.properties().equals(after.properties())) {
            return false;
        }
        Optional<Setting> old = JsonSettings.parse(before.text());
        Optional<Setting> now = JsonSettings.parse(after.text());
        if (old.isEmpty() || now.isEmpty() || old.get().hasDataOf(now.get())) {
            return false;
        }
        compare(path, old.get(), now.get());
        return true;
    }

    private void addField(String path, Optional<Setting> before, Optional<Setting> after) {
        add(path, () -> {
            Optional<String> old = before.map(Excerpts::of);
            Optional<String> now = after.map(Excerpts::of);
            // In .env, only the quotes may show whether a variable is expanded.
            Function<Setting, String> spelled = setting -> Excerpts.visible(setting.spelling());
            return old.equals(now) ? Part.of(path, before.map(spelled), after.map(spelled)) : Part.of(path, old, now);
        });
    }

    private void add(String path, Supplier<Part> part) {
        count++;
        if (parts.size() == ValueChange.MAX_PARTS) {
            return;
        }
        List<Part> list = isBookkeeping(path) ? bookkeeping : parts;
        if (list.size() < ValueChange.MAX_PARTS) {
            list.add(part.get());
        }
    }

    static boolean isBookkeeping(String path) {
        return BOOKKEEPING
                .matcher(path.substring(Math.max(0, path.length() - MAX_MATCHED_CHARS)))
                .find();
    }

    private static ValueChange ofLines(DiffTexts texts) {
        List<String> old = lines(texts.before());
        List<String> now = lines(texts.after());
        List<Part> lines = new ArrayList<>();
        int changed = 0;
        for (ValueLines.Hunk hunk : ValueLines.hunks(old, now)) {
            List<String> removed = hunk.before(old);
            List<String> added = hunk.after(now);
            int size = Math.max(removed.size(), added.size());
            changed += size;
            for (int i = 0; i < size && lines.size() < ValueChange.MAX_PARTS; i++) {
                int number = 1 + i + (i < added.size() ? hunk.newFrom() : hunk.from());
                boolean isOnlyLine = old.size() <= 1 && now.size() <= 1;
                lines.add(line(isOnlyLine ? "" : Integer.toString(number), lineAt(removed, i), lineAt(added, i)));
            }
        }
        return changed == 0 ? SameData.LINE_ENDINGS : new ValueChange.Lines(List.copyOf(lines), changed);
    }

    private static List<String> lines(String text) {
        return ValueLines.of(text).stream().map(ValueLines::text).toList();
    }

    private static Optional<String> lineAt(List<String> lines, int index) {
        return index < lines.size() ? Optional.of(lines.get(index)) : Optional.empty();
    }

    /** Omits the whitespace around a line, unless nothing else would remain to see. */
    private static Part line(String place, Optional<String> before, Optional<String> after) {
        boolean isOnlyWhitespace =
                before.orElse("").strip().equals(after.orElse("").strip());
        UnaryOperator<String> shown =
                line -> isOnlyWhitespace || line.isBlank() ? Excerpts.quoted(line) : Excerpts.visible(line.strip());
        return Part.of(place, before.map(shown), after.map(shown));
    }
}
