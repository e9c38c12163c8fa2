import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Copies a TrueType font under another family name. Usage: {@code RenameFont SOURCE FAMILY TARGET}. */
final class RenameFont {
    private static final int HEADER_BYTES = 6;
    private static final int RECORD_BYTES = 12;
    private static final int WINDOWS = 3;
    private static final int UNICODE = 1;
    private static final int US_ENGLISH = 0x409;

    private record Name(int id, String text) {}

    public static void main(String[] args) throws IOException {
        byte[] font = Files.readAllBytes(Path.of(args[0]));
        String family = args[1];
        Path target = Path.of(args[2]);
        // The IDs stand for the family, the style, the full name and the PostScript name.
        byte[] table = nameTable(
                List.of(new Name(1, family), new Name(2, "Regular"), new Name(4, family), new Name(6, family)));
        // An entry of the font's directory has a tag, a checksum, an offset and a length. The new table is appended.
        int entry = new String(font, ISO_8859_1).indexOf("name");
        ByteBuffer.wrap(font).putInt(entry + 8, font.length).putInt(entry + 12, table.length);
        Files.write(target, font);
        Files.write(target, table, StandardOpenOption.APPEND);
    }

    /** Encodes OpenType's naming table, version 0. */
    private static byte[] nameTable(List<Name> names) throws IOException {
        var table = new ByteArrayOutputStream();
        var texts = new ByteArrayOutputStream();
        writeShorts(table, 0, names.size(), HEADER_BYTES + RECORD_BYTES * names.size());
        for (Name name : names) {
            byte[] text = name.text().getBytes(UTF_16BE);
            writeShorts(table, WINDOWS, UNICODE, US_ENGLISH, name.id(), text.length, texts.size());
            texts.write(text);
        }
        texts.writeTo(table);
        return table.toByteArray();
    }

    private static void writeShorts(ByteArrayOutputStream target, int... values) throws IOException {
        var out = new DataOutputStream(target);
        for (int value : values) {
            out.writeShort(value);
        }
    }
}
