package io.e3fx.launcher.cluster.logs;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** The file that receives a member's output. It is rotated when it grows too large, and one older file is kept. */
public final class NodeLog {

    /**
     * The size above which the log is rotated. This is rarely reached, because a member normally logs a few lines per
     * hour.
     */
    private static final long MAX_BYTES = 4L << 20;

    /** How much of the end of the file is searched for the last lines. */
    private static final int TAIL_BYTES = 16 << 10;

    private static final int TAIL_LINES = 10;

    private final Path file;
    private long runStartOffset;

    public NodeLog(Path file) {
        this.file = file;
    }

    /** Marks the start of a new process, so that {@link #lastLines} ignores earlier output. */
    public synchronized Path beginRun() throws IOException {
        rotateIfLarge();
        runStartOffset = Files.exists(file) ? Files.size(file) : 0;
        return file;
    }

    /**
     * Rotates an oversized log by copying and truncating it. The process continues to append to the same file; anything
     * it writes between the copy and the truncation is lost.
     */
    public synchronized void rotateIfLarge() throws IOException {
        if (!Files.exists(file) || Files.size(file) <= MAX_BYTES) {
            return;
        }
        Files.copy(file, rotatedFile(file), StandardCopyOption.REPLACE_EXISTING);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(0);
        }
        runStartOffset = 0;
    }

    /** Returns the path of the rotated log. */
    public static Path rotatedFile(Path file) {
        return file.resolveSibling(file.getFileName() + ".1");
    }

    /** Returns the last lines that the latest process wrote, or an empty list if the file cannot be read. */
    public synchronized List<String> lastLines() {
        try {
            long from = Math.max(runStartOffset, Files.size(file) - TAIL_BYTES);
            String text = new String(LogTail.bytes(file, from), StandardCharsets.UTF_8);
            List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
            return List.copyOf(lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
        } catch (IOException e) {
            return List.of();
        }
    }
}
