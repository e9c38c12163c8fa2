package io.e3fx.launcher.cluster.logs;

import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Follows a member's log across rotations, like {@code tail -F}. Only lines written during a rotation can be lost.
 * Confined to one thread.
 */
public final class LogTail {
    private final String member;

    /** An unterminated line is split once it reaches this length. */
    private static final int MAX_LINE_BYTES = 1 << 20;

    private final Path file;
    private final Path rotatedFile;
    private long position;
    private byte[] partialLine = {};

    public LogTail(MemberLayout member) {
        this(member.name(), member.logFile());
    }

    LogTail(String member, Path file) {
        this.member = member;
        this.file = file;
        this.rotatedFile = NodeLog.rotatedFile(file);
    }

    /** Returns up to the given number of lines from the end of the log. {@link #next} continues after them. */
    public List<String> last(int maxLines) throws IOException {
        List<String> lines = new ArrayList<>(next());
        if (lines.size() < maxLines) {
            lines.addAll(0, lines(bytes(rotatedFile, 0)));
        }
        return List.copyOf(lines.subList(Math.max(0, lines.size() - maxLines), lines.size()));
    }

    /** The lines that were completed since the last call; none while there is no file. */
    public List<String> next() throws IOException {
        List<String> lines = new ArrayList<>();
        if (size() < position) {
            lines.addAll(completeLines(bytes(rotatedFile, position)));
            position = 0;
        }
        byte[] appended = bytes(file, position);
        position += appended.length;
        lines.addAll(completeLines(appended));
        return lines;
    }

    private long size() throws IOException {
        try {
            return Files.size(file);
        } catch (NoSuchFileException _) {
            return 0;
        }
    }

    /** Returns the complete lines, and buffers a trailing partial line. */
    private List<String> completeLines(byte[] appended) {
        int end = appended.length;
        while (end > 0 && appended[end - 1] != '\n') {
            end--;
        }
        if (end == 0 && partialLine.length + appended.length < MAX_LINE_BYTES) {
            partialLine = joined(partialLine, appended, appended.length);
            return List.of();
        }
        int cut = end == 0 ? appended.length : end;
        List<String> lines = lines(joined(partialLine, appended, cut));
        partialLine = Arrays.copyOfRange(appended, cut, appended.length);
        return lines;
    }

    private static byte[] joined(byte[] first, byte[] second, int count) {
        byte[] all = Arrays.copyOf(first, first.length + count);
        System.arraycopy(second, 0, all, first.length, count);
        return all;
    }

    private static List<String> lines(byte[] text) {
        return new String(text, StandardCharsets.UTF_8).lines().toList();
    }

    /** Reads a log from an offset to its end. A missing file is empty. */
    static byte[] bytes(Path file, long from) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            // The size fits into an int, because NodeLog rotates the log at 4 MiB.
            ByteBuffer rest = ByteBuffer.allocate((int) Math.max(0, channel.size() - from));
            while (rest.hasRemaining() && channel.read(rest, from + rest.position()) >= 0) {
                // Read until the buffer is full or the file ends.
            }
            return Arrays.copyOf(rest.array(), rest.position());
        } catch (NoSuchFileException _) {
            return new byte[0];
        }
    }

    String member() {
        return member;
    }
}
