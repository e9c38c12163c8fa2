package io.e3fx.app.paste;

import io.e3fx.app.paste.ScriptLines.Line;
import io.e3fx.app.paste.Write.Keys;
import io.e3fx.app.paste.Write.Reason;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.FileEntry;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.task.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Turns {@code etcdctl put} and {@code set} lines into the keys of an import. A key is offered only with the value that
 * the script leaves in it. Nothing runs. Confined to one thread.
 */
public final class PastedPuts {

    static final int MAX_LINES = 100_000;
    private static final int MAX_EXCERPT_CHARS = 60;

    private record Put(Write.Stores stores, Line line, List<String> place) {}

    /** @param isReplaced whether a later put is taken instead, so that nothing is missing */
    private record Omission(Loss loss, boolean isReplaced, int line, String text) {}

    private final boolean isV2;
    private final TabAddresses addresses;
    private final Messages texts;
    private final NavigableMap<String, Put> puts = new TreeMap<>();
    private final List<Omission> omissions = new ArrayList<>();

    /** For each target, the names in it that are not this tab's. */
    private final Map<Write.Target, List<String>> places = new HashMap<>();

    /** For each other address, how the script first writes it. */
    private final Map<String, String> spellings = new HashMap<>();

    /** The keys that the script writes without naming another place. */
    private final Set<String> ownKeys = new HashSet<>();

    /** The other place whose puts are taken; empty if there is none, or if the script tells places apart. */
    private List<String> takenPlace = List.of();

    private PastedPuts(boolean isV2, TabAddresses addresses, Messages texts) {
        this.isV2 = isV2;
        this.addresses = addresses;
        this.texts = texts;
    }

    /** Reads a script for a tab with v2 or v3 keys. The losses name each write that is skipped. */
    public static ImportSource.Parsed read(String text, boolean isV2, TabAddresses addresses, Messages texts)
            throws InvalidFileException {
        List<Line> lines = lines(text);
        PastedPuts reader = new PastedPuts(isV2, addresses, texts);
        reader.choosePlace(lines);
        for (Line line : lines) {
            line.found().writes().forEach(write -> reader.apply(write, line));
        }
        for (Line line : lines) {
            line.found().lateKeys().forEach(keys -> reader.withdraw(keys, line));
        }
        return reader.result(lines);
    }

    private static List<Line> lines(String text) throws InvalidFileException {
        if (text.length() > PastedScript.MAX_LENGTH || text.lines().count() > MAX_LINES) {
            throw new InvalidFileException(InvalidFileException.Fault.LONG_SCRIPT, PastedScript.MAX_LENGTH, MAX_LINES);
        }
        if (text.contains(Word.MARK)) {
            throw new InvalidFileException(InvalidFileException.Fault.NOT_TEXT);
        }
        List<Line> lines = new ArrayList<>();
        long expandedChars = 0;
        for (ScriptLines script = ScriptLines.of(text); script.hasNext(); ) {
            lines.add(script.next());
            for (Write write : lines.getLast().found().writes()) {
                expandedChars += write.outcome() instanceof Write.Stores put
                        ? put.key().length() + put.value().length()
                        : 0;
            }
            if (expandedChars > PastedScript.MAX_LENGTH) {
                throw new InvalidFileException(
                        InvalidFileException.Fault.LONG_SCRIPT, PastedScript.MAX_LENGTH, MAX_LINES);
            }
        }
        return lines;
    }

    /** A script that names one other place, and never this cluster, was presumably pasted to be applied here. */
    private void choosePlace(List<Line> lines) {
        Set<List<String>> named = new HashSet<>();
        for (Line line : lines) {
            for (Write write : line.found().writes()) {
                List<String> place = place(write.target());
                if (place.isEmpty() && write.isPut()) {
                    write.keys().forEach(keys -> ownKeys.add(name(keys.name())));
                }
                boolean isUnknown = !write.target().address().map(Word::isKnown).orElse(true);
                boolean counts = write.outcome() instanceof Write.Stores || (write.isPut() && !isUnknown);
                if (counts && !write.target().equals(Write.Target.NONE)) {
                    named.add(place);
                }
            }
        }
        takenPlace = named.size() == 1 ? named.iterator().next() : List.of();
    }

    private List<String> place(Write.Target target) {
        return places.computeIfAbsent(target, _ -> {
            List<String> names = new ArrayList<>(target.hops());
            target.address()
                    .map(Word::text)
                    .filter(address ->
                            addresses.lacksAny(address, !target.hops().isEmpty()))
                    .map(this::firstSpelling)
                    .ifPresent(names::add);
            return names;
        });
    }

    private String firstSpelling(String address) {
        return spellings.computeIfAbsent(TabAddresses.normalize(address), _ -> address);
    }

    private String name(String key) {
        return isV2 && !key.startsWith("/") ? "/" + key : key;
    }

    private void apply(Write write, Line line) {
        List<String> place = place(write.target());
        boolean isHere = place.isEmpty() || place.equals(takenPlace);
        switch (write.outcome()) {
            case Write.Stores stores -> {
                if (place.isEmpty() || (isHere && !ownKeys.contains(name(stores.key())))) {
                    take(new Put(stores, line, place));
                    return;
                }
                isHere = false;
                omit(
                        Loss.PUT,
                        false,
                        line,
                        texts.get("puts.skipped.elsewhere", shorten(stores.key()), shorten(String.join(", ", place))));
            }
            case Write.Skipped(Reason reason, Optional<String> part) -> {
                String why = texts.get("puts.skipped." + reason, shorten(excerpt(line)), shorten(part.orElse("")));
                omit(write.isPut() ? Loss.PUT : Loss.LINE, false, line, why);
            }
        }
        // An address that the text does not define may be this cluster's.
        if (isHere || !write.target().address().map(Word::isKnown).orElse(true)) {
            write.keys().forEach(keys -> withdraw(keys, line));
        }
    }

    private void take(Put put) {
        String key = name(put.stores().key());
        Put earlier = puts.put(key, put);
        if (earlier != null) {
            String number = String.valueOf(put.line().first());
            omit(Loss.PUT, true, earlier.line(), texts.get("puts.skipped.replaced", shorten(key), number));
        }
    }

    /** Takes back the puts whose values a skipped line may change. */
    private void withdraw(Keys keys, Line line) {
        String name = name(keys.name());
        for (Map.Entry<String, Put> put = puts.ceilingEntry(name); put != null; put = puts.ceilingEntry(name)) {
            String key = put.getKey();
            if (!(keys.isPrefix() ? key.startsWith(name) : key.equals(name))) {
                return;
            }
            String why = texts.get("puts.skipped.changed", shorten(key), String.valueOf(line.first()));
            omit(Loss.PUT, false, put.getValue().line(), why);
            puts.remove(key);
        }
    }

    private void omit(Loss loss, boolean isReplaced, Line line, String why) {
        int last = line.last();
        String name = last == line.first() ? "puts.line" : "puts.lines";
        String text = texts.get(name, String.valueOf(line.first()), why, String.valueOf(last));
        omissions.add(new Omission(loss, isReplaced, line.first(), text));
    }

    /** Returns the start of the line as written, up to a password. */
    private static String excerpt(Line line) {
        String start = line.source().substring(0, Math.min(line.source().length(), 10 * MAX_EXCERPT_CHARS));
        return start.replaceFirst("(?is)(--user|\\s-u|_USER|pass(word)?(?=[ =])).*", "$1\u2026");
    }

    private static String shorten(String text) {
        String line = text.strip().replaceAll("\\s+", " ");
        return line.length() > MAX_EXCERPT_CHARS ? line.substring(0, MAX_EXCERPT_CHARS) + "\u2026" : line;
    }

    private ImportSource.Parsed result(List<Line> lines) {
        Losses.Collector losses = Losses.Collector.ofImport(Losses.NONE);
        omissions.sort(Comparator.comparing(Omission::isReplaced).thenComparingInt(Omission::line));
        omissions.forEach(omission -> losses.add(omission.loss(), omission.text()));
        for (Line line : lines) {
            if (line.found().hasOthers() && line.found().writes().isEmpty()) {
                losses.add(Loss.OTHER_LINE, String.valueOf(line.first()));
            }
        }
        List<Put> taken = puts.values().stream()
                .sorted(Comparator.comparingInt(put -> put.line().first()))
                .toList();
        Set<String> elsewhere = new LinkedHashSet<>();
        taken.forEach(put -> elsewhere.addAll(put.place()));
        elsewhere.forEach(place -> losses.add(Loss.OTHER_ADDRESS, shorten(place)));
        if (taken.stream().anyMatch(put -> put.stores().isV2() != isV2)) {
            losses.add(Loss.OTHER_API, isV2 ? "v3" : "v2");
        }
        return new ImportSource.Parsed(taken.stream().map(this::entry).toList(), losses.losses());
    }

    private FileEntry entry(Put put) {
        return new FileEntry(
                Bytes.of(name(put.stores().key())), Bytes.of(put.stores().value()), Optional.empty());
    }
}
