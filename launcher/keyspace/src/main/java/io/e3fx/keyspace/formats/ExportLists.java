package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns the directories of a nested export whose children are exactly 0 to n-1 into lists, unless an import would then
 * reject the file. The top level stays a mapping. Each instance is used only once.
 *
 * <p>The sort key of a nested entry has an int for each level of its name: the position of that level's first entry. For
 * a list item, this class replaces it with the item's index and the sign bit.
 */
public final class ExportLists {

    private static final Pattern INDEX = Pattern.compile("0|[1-9][0-9]{0,8}");

    private final Export export;
    private final Losses.Collector losses;
    private final List<Directory> open = new ArrayList<>();

    /** For each depth, the positions of the lists. */
    private final Map<Integer, BitSet> lists = new HashMap<>();

    private int keyCount;
    private int listKeyCount;
    private boolean hasDbxFormat;

    private final class Directory {
        final String name;
        final int position;
        final int keysBefore = keyCount;
        final int listKeysBefore = listKeyCount;
        int childCount;
        int maxIndex;
        boolean looksLikeDump;

        Directory(String name, int position) {
            this.name = name;
            this.position = position;
        }

        void addChild(String child) {
            childCount++;
            maxIndex = Math.max(maxIndex, INDEX.matcher(child).matches() ? Integer.parseInt(child) : Integer.MAX_VALUE);
        }
    }

    private ExportLists(Export export) {
        this.export = export;
        losses = new Losses.Collector(export.losses());
    }

    /** Returns the export with lists, if its format has them. The caller closes the result instead of the argument. */
    public static Export apply(Export export) {
        try {
            return export.format().supportsLists() ? new ExportLists(export).convert() : export;
        } catch (RuntimeException e) {
            export.close();
            throw e;
        }
    }

    /** Whether the entry's directory at this depth is a list. */
    static boolean isList(Spool.Item<FileEntry> item, int depth) {
        return positions(item).get(depth + 1) < 0;
    }

    private static IntBuffer positions(Spool.Item<FileEntry> item) {
        return ByteBuffer.wrap(item.sortKey().toArray()).asIntBuffer();
    }

    private String[] names(Spool.Item<FileEntry> item) {
        return NestedWriter.split(item.entry().name().text(), export.separator());
    }

    private Export convert() {
        export.entries().forEach(this::inspect);
        closeFrom(0);
        return new Export(
                export.format(),
                export.separator(),
                lists.isEmpty() ? export.entries() : sortItems(),
                export.keyCount(),
                losses.losses(),
                export.top(),
                !lists.isEmpty());
    }

    private void inspect(Spool.Item<FileEntry> item) {
        String[] names = names(item);
        IntBuffer positions = positions(item);
        int shared = 0;
        while (shared < Math.min(open.size(), names.length - 1)
                && open.get(shared).name.equals(names[shared])) {
            shared++;
        }
        closeFrom(shared);
        for (int depth = shared; depth < names.length; depth++) {
            if (depth > 0) {
                open.getLast().addChild(names[depth]);
            }
            if (depth < names.length - 1) {
                open.add(new Directory(names[depth], positions.get(depth)));
            }
        }
        keyCount++;
        markDumps(names, item.entry().value());
    }

    /** Marks the directories that {@link NestedKeys} or {@link JsonShape} could take for a dump if they were lists. */
    private void markDumps(String[] names, Bytes value) {
        if (open.isEmpty()) {
            hasDbxFormat |= names[0].equals("format") && value.equals(Bytes.of(JsonShape.DBX_FORMAT));
            return;
        }
        DumpEntry.Field field = DumpEntry.Field.of(names[names.length - 1]);
        if (field == DumpEntry.Field.REVISION) {
            open.forEach(directory -> directory.looksLikeDump = true);
        }
        boolean isEnvelope = names[0].equals("kvs") || (hasDbxFormat && names[0].equals("entries"));
        boolean isKeyOfItem = names.length == 3 && field == DumpEntry.Field.KEY;
        if (isEnvelope || (isKeyOfItem && NestedKeys.isAbsoluteKey(value.isText() ? value.text() : value.base64()))) {
            open.getFirst().looksLikeDump = true;
        }
    }

    private void closeFrom(int depth) {
        for (; open.size() > depth; open.removeLast()) {
            Directory last = open.getLast();
            // Names are unique, so no index is missing if the largest fits the count.
            if (last.maxIndex != last.childCount - 1) {
                continue;
            }
            int listKeysWithIt = last.listKeysBefore + keyCount - last.keysBefore;
            if (last.looksLikeDump || listKeysWithIt > FileLimits.MAX_LIST_KEYS) {
                losses.add(
                        Loss.LIST_AS_MAPPING,
                        open.stream()
                                .map(directory -> directory.name)
                                .collect(Collectors.joining(String.valueOf(export.separator()))));
            } else {
                listKeyCount = listKeysWithIt;
                lists.computeIfAbsent(open.size() - 1, _ -> new BitSet()).set(last.position);
            }
        }
    }

    private Spool<FileEntry> sortItems() {
        Spool<FileEntry> sorted = FileEntryCodec.newSpool();
        try (export) {
            export.entries().forEach(item -> sorted.add(sortKey(item), item.rank(), item.entry()));
            return sorted;
        } catch (RuntimeException e) {
            sorted.close();
            throw e;
        }
    }

    private Bytes sortKey(Spool.Item<FileEntry> item) {
        String[] names = names(item);
        IntBuffer positions = positions(item);
        ByteBuffer order = ByteBuffer.allocate(item.sortKey().size());
        for (int depth = 0; depth < names.length; depth++) {
            BitSet parents = lists.get(depth - 1);
            boolean isItem = parents != null && parents.get(positions.get(depth - 1));
            order.putInt(isItem ? Integer.MIN_VALUE | Integer.parseInt(names[depth]) : positions.get(depth));
        }
        return Bytes.of(order.array());
    }
}
