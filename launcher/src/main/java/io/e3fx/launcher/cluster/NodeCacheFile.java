package io.e3fx.launcher.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.files.Digests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Names the members' AOT cache after the files for which it is valid. */
public final class NodeCacheFile {

    /** The name of the {@code java} argument file in the jar directory. The start scripts use it too. */
    static final String JVM_OPTIONS = "jvm.options";

    static final String FILE_PREFIX = "node-";

    static final String FILE_SUFFIX = ".aot";

    /**
     * The length of the jars' fingerprint, which is part of the cache's file name. With 64 bits, a collision is
     * practically impossible.
     */
    private static final int FINGERPRINT_BYTES = 8;

    private NodeCacheFile() {}

    /**
     * Returns the path of the cache for exactly these jars, JVM options and Java runtime. The file is next to the jars
     * or in the {@link UserCaches}, and may not exist.
     *
     * <p>The file name contains a hash of the sizes and modification times of those inputs. Times are truncated to
     * seconds, the precision that installation packages store and that the JVM checks. The runtime's time is left out,
     * because a reinstalled JDK can still use the cache.
     *
     * @throws IOException if the jars or the runtime's module image cannot be read
     */
    public static Path of(Path nodeLib, Path javaHome) throws IOException {
        MessageDigest digest = Digests.sha256();
        String java = System.getProperty("java.vm.version") + " " + Files.size(javaHome.resolve("lib", "modules"));
        digest.update(java.getBytes(UTF_8));
        for (Path file : inputs(nodeLib)) {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            String line = "%n%s %d %d"
                    .formatted(
                            file.getFileName(),
                            attributes.size(),
                            attributes.lastModifiedTime().to(TimeUnit.SECONDS));
            digest.update(line.getBytes(UTF_8));
        }
        String fingerprint = HexFormat.of().formatHex(digest.digest(), 0, FINGERPRINT_BYTES);
        return folder(nodeLib).resolve(FILE_PREFIX + fingerprint + FILE_SUFFIX);
    }

    static Path folder(Path nodeLib) {
        return UserCaches.configuredFolder().orElse(nodeLib);
    }

    /** Returns the jars and the option file on which the cache depends, in a fixed order. */
    public static List<Path> inputs(Path nodeLib) throws IOException {
        try (Stream<Path> files = Files.list(nodeLib)) {
            Stream<Path> jars =
                    files.filter(file -> file.toString().endsWith(".jar")).sorted();
            return Stream.concat(jars, Stream.of(nodeLib.resolve(JVM_OPTIONS))).toList();
        }
    }
}
