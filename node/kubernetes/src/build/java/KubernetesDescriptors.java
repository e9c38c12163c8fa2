import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Copies the protobuf descriptors out of the jar of {@code io.kubernetes:client-java-proto}, so that e3fx needs none
 * of its classes. The arguments are the jar and the {@code FileDescriptorSet} file to write. In the output, each
 * descriptor follows those that it imports. The same jar always gives the same output.
 */
final class KubernetesDescriptors {

    private KubernetesDescriptors() {}

    public static void main(String[] arguments) throws Exception {
        Path jar = Path.of(arguments[0]);
        Path output = Path.of(arguments[1]);
        Set<FileDescriptor> files = new LinkedHashSet<>();
        try (ZipFile zip = new ZipFile(jar.toFile());
                URLClassLoader loader = new URLClassLoader(
                        new URL[] {jar.toUri().toURL()}, KubernetesDescriptors.class.getClassLoader())) {
            List<String> outerClasses = zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.matches("io/kubernetes/client/proto/\\w+\\.class"))
                    .map(name -> name.replace(".class", "").replace('/', '.'))
                    .sorted()
                    .toList();
            for (String name : outerClasses) {
                Object file = loader.loadClass(name).getMethod("getDescriptor").invoke(null);
                add((FileDescriptor) file, files);
            }
        }
        FileDescriptorSet.Builder set = FileDescriptorSet.newBuilder();
        files.forEach(file -> set.addFile(file.toProto().toBuilder().clearOptions()));
        Files.createDirectories(output.getParent());
        Files.write(output, set.build().toByteArray());
    }

    private static void add(FileDescriptor file, Set<FileDescriptor> files) {
        file.getDependencies().forEach(dependency -> add(dependency, files));
        files.add(file);
    }
}
