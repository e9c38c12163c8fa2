package io.e3fx.app.ssh;

import io.e3fx.launcher.cli.eject.Quoting;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Files to read on an SSH host. The tunnel's own ssh process prints them, so the user logs in only once.
 *
 * @param paths absolute, or relative to the home directory; if there are none, nothing runs on the host
 */
public record RemoteFiles(List<String> paths, boolean usesSudo) {

    public static final RemoteFiles NONE = new RemoteFiles(List.of(), false);

    private static final int MAX_BYTES = 1024 * 1024;

    /**
     * One download of the files over ssh. Login scripts and sudo may write to the same output stream, so each line of
     * file data is marked with a random prefix.
     */
    final class Transfer {
        private final String mark = "file-" + UUID.randomUUID() + ":";
        private final Pattern data = Pattern.compile(mark + "(\\d):([ 0-9a-f]*)$");
        private final Map<String, ByteArrayOutputStream> received = new HashMap<>();

        /** The remote command: prints the files in hex and then {@code lastLine}, and waits for ssh to exit. */
        String command(String lastLine) {
            StringBuilder script = new StringBuilder("exec 2>&1; ");
            for (int i = 0; i < paths.size(); i++) {
                script.append("%scat %s | head -c %d | od -An -v -tx1 | sed s/^/%s%d:/; "
                        .formatted(
                                usesSudo ? "sudo -n " : "",
                                Quoting.sh(paths.get(i).replaceFirst("^(~/|(?!/))", "./")),
                                MAX_BYTES + 1,
                                mark,
                                i));
            }
            return "sh -c " + Quoting.sh(script + "echo; echo " + lastLine + "; read line");
        }

        /** Consumes a line of file data. Returns false for any other line. */
        boolean accept(String line) {
            Matcher parts = data.matcher(line);
            if (!parts.find()) {
                return false;
            }

            var content = received.computeIfAbsent(
                    paths.get(Integer.parseInt(parts.group(1))), _ -> new ByteArrayOutputStream());
            if (content.size() <= MAX_BYTES) {
                content.writeBytes(HexFormat.of().parseHex(parts.group(2).replace(" ", "")));
            }
            return true;
        }

        /** Returns the received files by path, omitting those that were unreadable, empty or too large. */
        Map<String, byte[]> contents() {
            return received.entrySet().stream()
                    .filter(file -> file.getValue().size() <= MAX_BYTES)
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, file -> file.getValue().toByteArray()));
        }
    }
}
