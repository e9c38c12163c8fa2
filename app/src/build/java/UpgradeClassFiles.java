import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rewrites a jar's Java 5 classes as Java 8 classes with stack maps, because JDK 25 omits Java 5 classes from an AOT
 * cache. The argument is the jar. An unchanged copy of the jar must be on the class path, so that superclasses can be
 * resolved.
 */
final class UpgradeClassFiles {
    private static final ClassFile FORMAT = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);

    private static final ClassTransform UPGRADE = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
            .andThen((builder, element) -> builder.with(
                    element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0) : element));

    private UpgradeClassFiles() {}

    public static void main(String[] arguments) throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(Path.of(arguments[0]));
                Stream<Path> files = Files.walk(jar.getPath("/"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                upgrade(file);
            }
        }
    }

    private static void upgrade(Path file) throws IOException {
        ClassModel original = FORMAT.parse(file);
        if (original.majorVersion() > ClassFile.JAVA_5_VERSION) {
            return;
        }
        byte[] upgraded = FORMAT.transformClass(original, UPGRADE);
        List<VerifyError> errors = FORMAT.verify(upgraded);
        if (!errors.isEmpty()) {
            throw new IOException(file + " does not verify: " + errors);
        }
        Files.write(file, upgraded);
    }
}
