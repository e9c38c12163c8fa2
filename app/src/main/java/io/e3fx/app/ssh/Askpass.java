package io.e3fx.app.ssh;

import io.e3fx.files.TemporaryPath;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/**
 * The {@code SSH_ASKPASS} script for one ssh process and its jump hosts, kept in a private directory. The script writes
 * the prompt to a file and notifies the app through ssh's standard error. It reads the reply from a FIFO, so that no
 * secret reaches the disk. Requires POSIX.
 */
final class Askpass implements AutoCloseable {

    private static final String SCRIPT = """
            #!/bin/sh
            [ "$SSH_ASKPASS_PROMPT" = none ] && exit
            directory=${0%/*}
            printf %s "$1" > "$directory/prompt"
            printf '\\n%s\\n' "${directory##*/}" >&2
            IFS= read -r reply < "$directory/reply" && printf '%s\\n' "$reply"
            """;

    private final TemporaryPath temporary;
    private final Path directory;
    private final RandomAccessFile replies;

    Askpass() throws IOException, InterruptedException {
        temporary = TemporaryPath.folder("ssh");
        directory = temporary.path();
        try {
            Path script = Files.writeString(directory.resolve("askpass"), SCRIPT);
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
            Path fifo = directory.resolve("reply");
            if (new ProcessBuilder("mkfifo", fifo.toString()).start().waitFor() != 0) {
                throw new IOException("cannot create " + fifo);
            }
            // Open the FIFO for reading too, because a write-only open blocks until there is a reader.
            replies = new RandomAccessFile(fifo.toFile(), "rw");
        } catch (IOException | InterruptedException e) {
            temporary.close();
            throw e;
        }
    }

    Path directory() {
        return directory;
    }

    Map<String, String> environment() {
        return Map.of("SSH_ASKPASS", directory.resolve("askpass").toString(), "SSH_ASKPASS_REQUIRE", "force");
    }

    /** Whether this line of ssh's output announces a prompt. */
    boolean isSignal(String line) {
        return line.equals(String.valueOf(directory.getFileName()));
    }

    String prompt() throws IOException {
        return new String(Files.readAllBytes(directory.resolve("prompt")), StandardCharsets.UTF_8);
    }

    void reply(String text) throws IOException {
        // Limit the reply's length: ssh reads at most 1023 bytes, and writing to a full FIFO would block.
        String line = text.lines().findFirst().orElse("");
        replies.write((line.substring(0, Math.min(line.length(), 1023)) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        replies.close();
        temporary.close();
    }
}
