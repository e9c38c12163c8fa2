package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the headers of a ustar, GNU or pax archive. */
final class TarReader {
    private static final int BLOCK_BYTES = 512;
    private static final int MAGIC_OFFSET = 257;
    private static final int MAX_EXTENSION_BYTES = 1 << 20;
    private static final Pattern PAX_RECORD = Pattern.compile("(?md)^\\d+ (path|size|GNU\\.sparse)[.\\w]*=(.*)$");

    /** An archive entry. {@code bytes} is the size of its content, which is 0 for a directory or link. */
    record Entry(String name, long bytes) {}

    private final InputStream in;
    private long paddingBytes;

    TarReader(InputStream in) {
        this.in = in;
    }

    static boolean isTar(String head) {
        return head.startsWith("ustar\0", MAGIC_OFFSET) || head.startsWith("ustar  \0", MAGIC_OFFSET);
    }

    /** Returns the next entry. The caller must then read its whole content from the stream. */
    Optional<Entry> next() throws IOException {
        Map<String, String> extensions = new HashMap<>();
        while (true) {
            in.skipNBytes(paddingBytes);
            String header = read(BLOCK_BYTES);
            if (header.chars().allMatch(c -> c == 0)) {
                return Optional.empty();
            }
            // The checksum is the sum of the header bytes, with the checksum field itself taken as eight spaces.
            int checksum =
                    header.chars().sum() - header.substring(148, 156).chars().sum() + 8 * ' ';
            char type = header.charAt(156);
            boolean isExtension = type == 'L' || type == 'x';
            long bytes = extensions.containsKey("size") ? number(extensions.get("size"), 10) : size(header);
            if (checksum != number(field(header, 148, 8), 8)
                    || bytes < 0
                    || (isExtension && bytes > MAX_EXTENSION_BYTES)) {
                throw SnapshotException.corrupt("a tar header is invalid");
            }
            if (type == 'S' || extensions.containsKey("GNU.sparse")) {
                throw SnapshotException.archive("it is a tar archive with sparse files");
            }
            paddingBytes = -bytes & (BLOCK_BYTES - 1);
            if (type == 'L') {
                extensions.put("path", read((int) bytes).replace("\0", ""));
            } else if (type == 'x') {
                PAX_RECORD
                        .matcher(read((int) bytes))
                        .results()
                        .forEach(pair -> extensions.put(pair.group(1), pair.group(2)));
            } else {
                String prefix = header.startsWith("ustar\0", MAGIC_OFFSET) ? field(header, 345, 155) : "";
                String name = (prefix.isEmpty() ? "" : prefix + "/") + field(header, 0, 100);
                return Optional.of(new Entry(extensions.getOrDefault("path", name), bytes));
            }
        }
    }

    /** Reads the size field. It is octal, except that GNU tar stores a size of 8 GiB or more in binary. */
    private static long size(String header) {
        return header.charAt(124) == 0x80
                ? ByteBuffer.wrap(header.getBytes(ISO_8859_1)).getLong(128)
                : number(field(header, 124, 12), 8);
    }

    /** Parses a number, or returns -1 if the text is not a valid number. */
    private static long number(String text, int radix) {
        try {
            return Long.parseLong("0" + text.strip(), radix);
        } catch (NumberFormatException _) {
            return -1;
        }
    }

    private static String field(String header, int offset, int length) {
        return header.substring(offset, offset + length).split("\0", 2)[0];
    }

    private String read(int count) throws IOException {
        byte[] bytes = in.readNBytes(count);
        if (bytes.length < count) {
            throw new EOFException();
        }
        return new String(bytes, ISO_8859_1);
    }
}
