package io.e3fx.snapshot.recovery;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.Base64;
import java.util.Optional;

/** Encodes each message as a marked line, because the JVM may print lines of its own to the same stream. */
public final class RecoveryLines {
    private static final String MARK = "recovery ";
    private static final String PROGRESS = "progress ";
    private static final ObjectInputFilter CLASSES = ObjectInputFilter.Config.createFilter(
            "io.e3fx.snapshot.**;com.google.protobuf.*;java.lang.*;java.util.*;java.io.*;!*");

    private RecoveryLines() {}

    public static String encode(Serializable message) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(message);
        }
        return MARK + Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /** Encodes a progress message, which is decoded as an {@code Integer}. */
    public static String progress(int percent) {
        return PROGRESS + percent;
    }

    /** Returns empty for a line that is not a message. */
    public static Optional<Object> decode(String line) throws IOException {
        if (line.matches(PROGRESS + "\\d{1,3}")) {
            return Optional.of(Integer.valueOf(line.substring(PROGRESS.length())));
        }
        if (!line.startsWith(MARK)) {
            return Optional.empty();
        }
        try (var in = new ObjectInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(line.substring(MARK.length()))))) {
            in.setObjectInputFilter(CLASSES);
            return Optional.of(in.readObject());
        } catch (ClassNotFoundException | IllegalArgumentException e) {
            throw new IOException("the recovery process sent an invalid message", e);
        }
    }
}
