package io.e3fx.app.paste;

import io.e3fx.app.paste.ScriptLines.Line;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.FileEntry;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.task.Messages;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Turns {@code etcdctl put} and {@code set} lines into the keys of an import. Nothing runs. A text that is not plain
 * has the loss {@link Loss#UNFOLLOWED}, and its puts must not be selected for the user. Confined to one thread.
 */
public final class PastedPuts {

    static final int MAX_LINES = 100_000;
    private static final int MAX_EXCERPT_CHARS = 60;

    private record Value(String text, Line line) {}

    /** Where a put goes. The address is empty if it is this tab's. */
    private record Target(String prompt, List<Word> route, String address) {
        boolean hasSameRouteAndAddress(Target other) {
            return route.equals(other.route) && address.equals(other.address);
        }
    }

    private final boolean isV2;
    private final TabAddresses addresses;
    private final Messages texts;
    private final Losses.Collector losses = Losses.Collector.ofImport(Losses.NONE);
    private final Map<String, List<Value>> keys = new LinkedHashMap<>();
    private final Set<Target> targets = new HashSet<>();
    private final Set<String> otherPlaces = new LinkedHashSet<>();
    private int otherTargetLine = ScriptReader.NO_LINE;
    private boolean differsOnlyInPrompt;
    private boolean hasOtherApi;
    private long expandedChars;

    private PastedPuts(boolean isV2, TabAddresses addresses, Messages texts) {
        this.isV2 = isV2;
        this.addresses = addresses;
        this.texts = texts;
    }

    /** Reads a script for a tab with v2 or v3 keys. The losses name each write that is skipped. */
    public static ImportSource.Parsed read(String text, boolean isV2, TabAddresses addresses, Messages texts)
            throws InvalidFileException {
        if (isTooLong(text)) {
            throw new InvalidFileException(Fault.LONG_SCRIPT, PastedScript.MAX_LENGTH, MAX_LINES);
        }
        if (text.contains(Word.MARK)) {
            throw new InvalidFileException(Fault.NOT_TEXT);
        }
        return new PastedPuts(isV2, addresses, texts).read(ScriptLines.of(text));
    }

    static boolean isTooLong(String text) {
        return text.length() > PastedScript.MAX_LENGTH || text.lines().count() > MAX_LINES;
    }

    private ImportSource.Parsed read(ScriptLines script) throws InvalidFileException {
        List<Line> lines = new ArrayList<>();
        while (script.hasNext()) {
            Line line = script.next();
            lines.add(line);
            for (Write write : line.writes()) {
                switch (write) {
                    case Write.Put put -> take(put, line);
                    case Write.Skipped(boolean isPut, Write.Reason reason, String part) -> {
                        String why = texts.get("puts.skipped." + reason, excerpt(line), shorten(part));
                        losses.add(isPut ? Loss.PUT : Loss.LINE, describe(line, why));
                    }
                }
            }
        }
        Optional<String> doubt = describeDoubt(script.reader, lines);
        doubt.ifPresent(text -> losses.add(Loss.UNFOLLOWED, text));
        List<FileEntry> entries = new ArrayList<>();
        keys.forEach((key, values) -> {
            entries.add(new FileEntry(Bytes.of(key), Bytes.of(values.getLast().text()), Optional.empty()));
            reportRepeated(key, values, doubt.isEmpty());
        });
        otherPlaces.forEach(place -> losses.add(Loss.OTHER_ADDRESS, shorten(place)));
        if (hasOtherApi) {
            losses.add(Loss.OTHER_API, isV2 ? "v3" : "v2");
        }
        return new ImportSource.Parsed(entries, losses.losses());
    }

    /** Returns why the text is not plain; empty if it is. */
    private Optional<String> describeDoubt(ScriptReader reader, List<Line> lines) {
        int unfollowed = Math.min(reader.unfollowedLine(), otherTargetLine);
        if (unfollowed == ScriptReader.NO_LINE) {
            return reader.firstDefault()
                    .filter(_ -> !keys.isEmpty())
                    .map(taken -> texts.get("puts.default", String.valueOf(taken.line()), shorten(taken.variable())));
        }
        String difference = differsOnlyInPrompt ? "puts.otherPrompt" : "puts.otherTarget";
        String why = unfollowed == reader.unfollowedLine() ? "puts.unfollowed" : difference;
        return lines.stream()
                .filter(line -> line.first() == unfollowed)
                .findFirst()
                .map(line -> texts.get(why, String.valueOf(unfollowed), excerpt(line), keys.size()));
    }

    private void take(Write.Put put, Line line) throws InvalidFileException {
        expandedChars += put.key().length() + put.value().length();
        if (expandedChars > PastedScript.MAX_LENGTH) {
            throw new InvalidFileException(Fault.LONG_SCRIPT, PastedScript.MAX_LENGTH, MAX_LINES);
        }
        String key = isV2 && !put.key().startsWith("/") ? "/" + put.key() : put.key();
        keys.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Value(put.value(), line));
        hasOtherApi |= put.isV2() != isV2;
        boolean isWrapped = !put.route().isEmpty();
        boolean isOwn = !isWrapped && !addresses.lacksAny(put.address(), false);
        Target target = new Target(line.prompt(), put.route(), isOwn ? "" : TabAddresses.normalize(put.address()));
        if (!targets.add(target)) {
            return;
        }
        if (targets.size() == 2) {
            otherTargetLine = line.first();
            differsOnlyInPrompt = targets.stream().allMatch(target::hasSameRouteAndAddress);
        }
        put.hops().stream().filter(hop -> !(hop instanceof Hop.Unknown)).forEach(hop -> otherPlaces.add(hop.label()));
        if (addresses.lacksAny(put.address(), isWrapped)) {
            otherPlaces.add(put.address());
        }
    }

    /** In a plain text, the last put of a key wins. In any other, the user has to see all values. */
    private void reportRepeated(String key, List<Value> values, boolean isPlain) {
        if (isPlain) {
            String last = String.valueOf(values.getLast().line().first());
            for (Value value : values.subList(0, values.size() - 1)) {
                losses.add(Loss.PUT, describe(value.line(), texts.get("puts.skipped.replaced", shorten(key), last)));
            }
        } else if (values.stream().map(Value::text).distinct().count() > 1) {
            values.forEach(value ->
                    losses.add(Loss.VALUES, describe(value.line(), key + " = " + shorten(value.text()))));
        }
    }

    private String describe(Line line, String note) {
        String name = line.last() == line.first() ? "puts.line" : "puts.lines";
        return texts.get(name, String.valueOf(line.first()), note, String.valueOf(line.last()));
    }

    /** Returns the start of the line as written, up to a password. */
    private static String excerpt(Line line) {
        String start = line.source().substring(0, Math.min(line.source().length(), 10 * MAX_EXCERPT_CHARS));
        return shorten(start.replaceFirst("(?is)(--user|\\s-u|_USER|pass(word)?(?=[ =])).*", "$1\u2026"));
    }

    private static String shorten(String text) {
        String line = text.strip().replaceAll("\\s+", " ");
        return line.length() > MAX_EXCERPT_CHARS ? line.substring(0, MAX_EXCERPT_CHARS) + "\u2026" : line;
    }
}
