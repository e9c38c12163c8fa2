package io.e3fx.keyspace.formats;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Set;

/** Kubernetes objects for {@code kubectl apply}. The value of each entry is a YAML document. Stateless. */
final class ManifestFile implements FormatDefinition {
    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public List<String> extensions() {
        return List.of("yaml");
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.NOT_READABLE);
    }

    @Override
    public void read(TextFile text, char separator, EntryCollector entries) {
        throw new IllegalArgumentException("no file has keys in the format " + name());
    }

    @Override
    public void write(Output keys, Writer out) throws IOException {
        for (FileEntry entry : keys.entries()) {
            out.append("---\n").append(entry.value().text());
        }
    }
}
