package io.e3fx.app.format;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Pairs the elements of two versions of an array where the data shows that they are the same element. Immutable. */
final class ElementPairing {

    /** In a longer array, only equal elements are paired. */
    static final int MAX_ELEMENTS = 50_000;

    private static final int NONE = -1;
    private static final int SEVERAL = -2;

    /** The names of identifying fields, most reliable first. */
    private static final List<String> IDENTIFIERS =
            List.of("id", "uid", "uuid", "name", "key", "host", "hostname", "address", "ip", "url", "path");

    private static final List<String> IDENTIFIER_ENDINGS = List.of("Id", "ID", "_id", "Name", "_name");

    private final List<Setting> before;
    private final List<Setting> after;
    private final int[] forward;
    private final int[] backward;

    ElementPairing(List<Setting> before, List<Setting> after) {
        this.before = before;
        this.after = after;
        forward = unpaired(before.size());
        backward = unpaired(after.size());
        pairEqual();
        if (isCertain() || Math.max(before.size(), after.size()) > MAX_ELEMENTS) {
            return;
        }
        if (!pairByIdentifier()) {
            pairSimilar();
            pairReplaced();
        }
    }

    /** For each old element, its new index or -1. */
    int[] newPlaces() {
        return forward.clone();
    }

    /** For each new element, its old index or -1. */
    int[] oldPlaces() {
        return backward.clone();
    }

    /** False if an element that seems to be removed may have become one that seems to be added. */
    boolean isCertain() {
        return Arrays.stream(forward).allMatch(place -> place >= 0)
                || Arrays.stream(backward).allMatch(place -> place >= 0);
    }

    /** Like {@link #newPlaces}, with the other elements paired by position. Only good enough for layout. */
    int[] guessedPlaces() {
        int[] places = newPlaces();
        for (int i = 0; i < places.length; i++) {
            int next = i == 0 ? 0 : places[i - 1] + 1;
            if (places[i] < 0 && next < backward.length && backward[next] < 0) {
                places[i] = next;
            }
        }
        return places;
    }

    private static int[] unpaired(int size) {
        int[] places = new int[size];
        Arrays.fill(places, NONE);
        return places;
    }

    private void pair(int old, int now) {
        if (now >= 0 && forward[old] < 0 && backward[now] < 0) {
            forward[old] = now;
            backward[now] = old;
        }
    }

    private boolean pairIfEqual(int old, int now) {
        Setting one = before.get(old);
        Setting other = after.get(now);
        boolean isEqual = one.hasSpellingOf(other) || (one.dataHash() == other.dataHash() && one.hasDataOf(other));
        if (isEqual) {
            pair(old, now);
        }
        return isEqual;
    }

    private void pairEqual() {
        // Duplicates keep their distance from an end of the array if they can.
        int common = Math.min(forward.length, backward.length);
        int head = 0;
        while (head < common && (pairIfEqual(head, head) || forward.length == backward.length)) {
            head++;
        }
        int tail = 1;
        while (head + tail <= common && pairIfEqual(forward.length - tail, backward.length - tail)) {
            tail++;
        }
        Map<Long, Deque<Integer>> rest = new HashMap<>();
        for (int i = 0; i < backward.length; i++) {
            if (backward[i] < 0) {
                rest.computeIfAbsent(after.get(i).dataHash(), _ -> new ArrayDeque<>(1))
                        .add(i);
            }
        }
        for (int i = 0; i < forward.length; i++) {
            Deque<Integer> equal = forward[i] < 0 ? rest.get(before.get(i).dataHash()) : null;
            if (equal != null && !equal.isEmpty() && pairIfEqual(i, equal.getFirst())) {
                equal.removeFirst();
            }
        }
    }

    /** Returns whether a field identifies every element. */
    private boolean pairByIdentifier() {
        for (String name : IDENTIFIERS) {
            Map<String, Integer> old = byField(before, name);
            Map<String, Integer> now = byField(after, name);
            if (!old.isEmpty() && !now.isEmpty()) {
                pairUndisputed(name, old, now);
                return true;
            }
        }
        return false;
    }

    /** Other identifying fields can contradict the chosen one, as when an {@code id} only numbers the elements. */
    private void pairUndisputed(String name, Map<String, Integer> oldIndexes, Map<String, Integer> newIndexes) {
        List<Map<String, String>> oldNames =
                before.stream().map(ElementPairing::identifiers).toList();
        List<Map<String, String>> newNames =
                after.stream().map(ElementPairing::identifiers).toList();
        Set<String> allOld = entries(oldNames);
        Set<String> allNew = entries(newNames);
        List<String> moreReliable = IDENTIFIERS.subList(0, IDENTIFIERS.indexOf(name));
        boolean isNumbering = isNumbering(oldIndexes) && isNumbering(newIndexes);
        BitSet renumbered = isNumbering ? placesOfMovedFields() : new BitSet();
        oldIndexes.forEach((value, old) -> {
            int now = newIndexes.getOrDefault(value, NONE);
            if (now < 0 || renumbered.get(old)) {
                return;
            }
            for (Map.Entry<String, String> field : oldNames.get(old).entrySet()) {
                String newValue = newNames.get(now).getOrDefault(field.getKey(), field.getValue());
                if (newValue.equals(field.getValue())) {
                    continue;
                }
                boolean isOfAnother = allNew.contains(field.getKey() + ':' + field.getValue())
                        || allOld.contains(field.getKey() + ':' + newValue);
                if (isOfAnother || isNumbering || moreReliable.contains(field.getKey())) {
                    return;
                }
            }
            pair(old, now);
        });
    }

    /** The indexes that a distinctive field has left or moved to. */
    private BitSet placesOfMovedFields() {
        BitSet places = new BitSet();
        Map<String, Integer> newOwners = owners(after);
        owners(before).forEach((field, old) -> {
            int now = newOwners.getOrDefault(field, NONE);
            if (old >= 0 && now >= 0 && now != old) {
                places.set(old);
                places.set(now);
            }
        });
        return places;
    }

    /** Whether the values count the elements from 0 or 1. */
    private static boolean isNumbering(Map<String, Integer> indexes) {
        int first = indexes.containsKey("0") ? 0 : 1;
        return indexes.entrySet().stream().allMatch(at -> at.getKey().equals(Integer.toString(first + at.getValue())));
    }

    private static Set<String> entries(List<Map<String, String>> identifiers) {
        Set<String> all = new HashSet<>();
        identifiers.forEach(fields -> fields.forEach((path, value) -> all.add(path + ':' + value)));
        return all;
    }

    /** The values of the identifying fields by their paths, including those one level down, such as {@code metadata.name}. */
    private static Map<String, String> identifiers(Setting element) {
        Map<String, String> values = new HashMap<>();
        for (Setting field : element.children()) {
            if (isIdentifier(field)) {
                values.put(field.name().toLowerCase(Locale.ROOT), identity(field));
            }
            for (Setting inner : field.children()) {
                if (isIdentifier(inner)) {
                    values.put(field.name() + '.' + inner.name(), identity(inner));
                }
            }
        }
        return values;
    }

    private static String identity(Setting field) {
        return field.children().isEmpty() ? field.text() : Long.toString(field.dataHash());
    }

    private static boolean isIdentifier(Setting field) {
        return IDENTIFIERS.contains(field.name().toLowerCase(Locale.ROOT))
                || IDENTIFIER_ENDINGS.stream().anyMatch(field.name()::endsWith);
    }

    /** Empty unless each element has its own value of the field. */
    private static Map<String, Integer> byField(List<Setting> elements, String name) {
        Map<String, Integer> indexes = new HashMap<>();
        for (int i = 0; i < elements.size(); i++) {
            for (Setting field : elements.get(i).children()) {
                if (field.name().equalsIgnoreCase(name)) {
                    indexes.put(field.text(), i);
                    break;
                }
            }
            if (indexes.size() <= i) {
                return Map.of();
            }
        }
        return Collections.unmodifiableMap(indexes);
    }

    /** Pairs similar elements that share a distinctive field with each other, and with no third element. */
    private void pairSimilar() {
        Map<String, Integer> newOwners = owners(after);
        int[] candidates = unpaired(forward.length);
        int[] claims = unpaired(backward.length);
        owners(before).forEach((field, old) -> {
            int now = newOwners.getOrDefault(field, NONE);
            if (old >= 0 && now >= 0) {
                candidates[old] = candidates[old] == NONE || candidates[old] == now ? now : SEVERAL;
                claims[now] = claims[now] == NONE || claims[now] == old ? old : SEVERAL;
            }
        });
        for (int old = 0; old < candidates.length; old++) {
            int now = candidates[old];
            if (now >= 0 && claims[now] == old && areSimilar(before.get(old), after.get(now))) {
                pair(old, now);
            }
        }
    }

    private static Map<String, Integer> owners(List<Setting> elements) {
        Map<String, Integer> owners = new HashMap<>();
        for (int i = 0; i < elements.size(); i++) {
            for (Setting field : elements.get(i).children()) {
                owners.merge(field.name() + ':' + field.dataHash(), i, (_, _) -> SEVERAL);
            }
        }
        return owners;
    }

    /** Whether most strings are equal, or most fields if there are no strings. No identifying field may differ. */
    private static boolean areSimilar(Setting old, Setting now) {
        if (!old.isContainerLike(now)
                || !identifiers(now).entrySet().containsAll(identifiers(old).entrySet())) {
            return false;
        }
        boolean hasStrings = old.children().stream().anyMatch(Setting::isString);
        int[] places = old.placesIn(now);
        int balance = 0;
        for (int i = 0; i < places.length; i++) {
            Setting field = old.children().get(i);
            boolean isEqual = places[i] >= 0 && field.hasDataOf(now.children().get(places[i]));
            if (field.isString() || !hasStrings) {
                balance += isEqual ? 1 : -1;
            }
        }
        return balance > 0;
    }

    /** If nothing has moved, a value without fields is identified by its position. */
    private void pairReplaced() {
        boolean hasMoved = IntStream.range(0, forward.length).anyMatch(i -> forward[i] >= 0 && forward[i] != i);
        if (hasMoved || forward.length != backward.length) {
            return;
        }
        for (int i = 0; i < forward.length; i++) {
            if (before.get(i).children().isEmpty()) {
                pair(i, i);
            }
        }
    }
}
