import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Changes a copy of the build so that JDK 24 runs it. Usage: {@code ForJdk24 FOLDER}. */
final class ForJdk24 {
    /** The index of the low byte of a class file's major version. */
    private static final int VERSION_INDEX = 7;

    private static final byte JAVA_24 = 68;

    public static void main(String[] args) throws IOException {
        adaptAll(Path.of(args[0]));
    }

    private static void adaptAll(Path folder) throws IOException {
        for (Path file : filesBelow(folder)) {
            String name = file.getFileName().toString();
            if (name.endsWith(".class")) {
                adaptClass(file);
            } else if (name.endsWith(".jar")) {
                adaptJar(file);
            } else if (name.endsWith(".options")) {
                Files.write(file, withoutCompactHeaders(Files.readAllBytes(file)));
            }
        }
    }

    private static List<Path> filesBelow(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static void adaptJar(Path jar) throws IOException {
        try (FileSystem entries = FileSystems.newFileSystem(jar)) {
            if (Files.exists(entries.getPath("io/e3fx"))) {
                // Our jars also have classes in other packages, such as the one that shadows Jetty's.
                adaptAll(entries.getPath("/"));
            }
        }
    }

    private static void adaptClass(Path file) throws IOException {
        byte[] bytes = withoutCompactHeaders(Files.readAllBytes(file));
        bytes[VERSION_INDEX] = JAVA_24;
        Files.write(file, bytes);
    }

    /**
     * JDK 24 rejects this option as experimental, but our JVMs ignore one that is unknown. The length stays the same,
     * so that a class file remains valid.
     */
    private static byte[] withoutCompactHeaders(byte[] bytes) {
        return new String(bytes, ISO_8859_1)
                .replace("UseCompactObjectHeaders", "UseCompactObjectHeader_")
                .getBytes(ISO_8859_1);
    }
}
