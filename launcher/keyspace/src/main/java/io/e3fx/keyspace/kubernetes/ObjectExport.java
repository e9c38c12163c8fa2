package io.e3fx.keyspace.kubernetes;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Revisions;
import io.e3fx.client.kv.Scan;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.Export;
import io.e3fx.keyspace.formats.ExportSource;
import io.e3fx.keyspace.formats.FileEntry;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.formats.SelectedKeys;
import io.e3fx.keyspace.kubernetes.ExportReport.Note;
import io.e3fx.kubernetes.UndecodableException;
import io.e3fx.kubernetes.YamlWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads Kubernetes objects at one revision, and prepares them as YAML for {@code kubectl apply --server-side}. It lists
 * the keys first, so that a namespace costs only the values of that namespace. Each instance is used once.
 */
public final class ObjectExport {

    /** The caller closes the export. */
    public record Result(Export export, long revision, ExportReport report, Optional<LostNamespace> lost) {}

    private static final String CLAIMS = "/persistentvolumeclaims/";

    /** The namespace to export; empty for all selected objects. */
    private final String namespace;

    private final EncryptionKeys encryption;
    private final ExportReport report = new ExportReport();
    private final Skipping skipping = new Skipping();
    private final Definitions definitions = new Definitions();

    /** The volumes and definitions that the namespace's objects need. */
    private final NavigableSet<Key> needed = new TreeSet<>();

    /** The values that are not objects. They are corrupt if Kubernetes has its objects beside them. */
    private final List<Key> unrecognized = new ArrayList<>();

    private final Set<String> prefixesInUse = new HashSet<>();

    /** The directory of the Namespaces, if one of them was listed. */
    private Optional<String> namespaces = Optional.empty();

    private ObjectExport(String namespace, EncryptionKeys encryption) {
        this.namespace = namespace;
        this.encryption = encryption;
    }

    /**
     * Exports the objects among the selected keys of a v3 keyspace. Blocks.
     *
     * @param namespace if not empty, limits the export to this namespace, its volumes and its definitions
     */
    public static Result read(
            SelectedKeys selected, String namespace, EncryptionKeys encryption, ExportSource.Progress progress)
            throws EtcdException, InterruptedException {
        return new ObjectExport(namespace, encryption).read(selected, progress);
    }

    private Result read(SelectedKeys selected, ExportSource.Progress progress)
            throws EtcdException, InterruptedException {
        NavigableSet<Key> candidates = new TreeSet<>();
        Scan.Coverage coverage = selected.list(key -> {
            noteNamespaces(key);
            if (mayBeSelected(key)) {
                candidates.add(key);
            }
        });
        coverage.unreadable().forEach(range -> report.note(Note.DENIED, range.toString()));
        long revision = coverage.revision().orElseThrow();
        Revisions values = selected.keys()
                .revisions()
                .orElseThrow()
                .at(revision)
                .revisions()
                .orElseThrow();
        try (Spool<FileEntry> objects = Export.newEntries()) {
            AtomicInteger readCount = new AtomicInteger();
            values.readEach(List.copyOf(candidates), (key, entry) -> {
                entry.flatMap(KeyEntry::value).ifPresent(value -> add(key, value, false, objects));
                if (readCount.incrementAndGet() % 1_000 == 0) {
                    progress.read(readCount.get(), candidates.size());
                }
            });
            values.readEach(
                    List.copyOf(needed),
                    (key, entry) -> entry.flatMap(KeyEntry::value)
                            .ifPresentOrElse(
                                    value -> add(key, value, true, objects),
                                    () -> report.note(
                                            Note.NOT_FOUND, key.bytes().toString())));
            unrecognized.forEach(this::reportUnrecognized);
            Optional<LostNamespace> lost =
                    findLost(selected.keys().revisions().orElseThrow(), revision, !candidates.isEmpty());
            return new Result(manifests(objects), revision, report, lost);
        }
    }

    /** Other directories can have the same name, but Kubernetes never deletes the Namespace {@code default}. */
    private void noteNamespaces(Key key) {
        String text = key.bytes().text();
        if (text.endsWith("/namespaces/default") || text.endsWith("/namespaces/" + namespace)) {
            String directory = text.substring(0, text.lastIndexOf('/') + 1);
            if (namespaces.isEmpty() || directory.length() < namespaces.get().length()) {
                namespaces = Optional.of(directory);
            }
        }
    }

    private Optional<LostNamespace> findLost(Revisions source, long revision, boolean hasObjects)
            throws EtcdException, InterruptedException {
        if (namespace.isEmpty()) {
            return Optional.empty();
        }
        Key key = Key.of(namespaces.orElse("/registry/namespaces/") + namespace);
        boolean mayBeElsewhere = namespaces.isEmpty() && hasObjects;
        return new NamespaceHistory(source, namespace, key, encryption)
                .lostAt(revision)
                .filter(lost -> !mayBeElsewhere || !(lost.before() instanceof LostNamespace.Before.Unknown));
    }

    /** The API server puts an object's namespace into the last directory of its key. */
    private boolean mayBeSelected(Key key) {
        if (namespace.isEmpty()) {
            return true;
        }
        String text = key.bytes().text();
        return text.endsWith("/namespaces/" + namespace)
                || text.startsWith("/" + namespace + "/", text.lastIndexOf('/') - namespace.length() - 1);
    }

    private void add(Key key, Bytes stored, boolean isNeeded, Spool<FileEntry> objects) {
        Bytes value;
        switch (encryption.open(key, stored)) {
            case Decryption.Plain plain -> value = plain.value();
            case Decryption.Failed failure -> {
                report.encrypted(failure, key);
                return;
            }
        }
        try {
            ApiObject.of(key, value)
                    .ifPresentOrElse(
                            object -> {
                                prefixesInUse.add(prefixOf(key));
                                if (isNeeded || isSelected(object)) {
                                    add(object, value, objects);
                                }
                            },
                            () -> addUnrecognized(key, value));
        } catch (UndecodableException _) {
            report.note(Note.CORRUPT, key.bytes().toString());
        }
    }

    private boolean isSelected(ApiObject object) {
        return namespace.isEmpty()
                || namespace.equals(object.builtInKind().equals("Namespace") ? object.name() : object.namespace());
    }

    private void add(ApiObject object, Bytes value, Spool<FileEntry> objects) {
        // The leases of the API servers and the address ranges are stored as objects without a name.
        if (object.name().isEmpty()) {
            report.skippedOtherKey();
            return;
        }
        if (namespace.isEmpty() && NamespaceHistory.isTerminating(object)) {
            report.note(Note.TERMINATING, object.name());
        }
        skipping.add(object);
        if (Skipping.isAlways(object)) {
            report.skipped(object);
            return;
        }
        if (!namespace.isEmpty() && !object.namespace().isEmpty()) {
            dependencyOf(object).ifPresent(needed::add);
        }
        objects.add(
                Bytes.of(new byte[] {(byte) Manifest.rank(object)})
                        .concat(Bytes.of(object.group() + " " + object.label())),
                0,
                new FileEntry(object.key().bytes(), value, Optional.empty()));
    }

    /** The key of a claim's volume, or of a custom resource's definition. */
    private static Optional<Key> dependencyOf(ApiObject object) {
        String key = object.key().bytes().text();
        String volume = object.spec().text("volumeName");
        if (object.builtInKind().equals("PersistentVolumeClaim") && !volume.isEmpty() && key.contains(CLAIMS)) {
            return Optional.of(Key.of(key.substring(0, key.indexOf(CLAIMS)) + "/persistentvolumes/" + volume));
        }
        if (!object.isCustom()) {
            return Optional.empty();
        }
        int group = key.indexOf("/" + object.group() + "/");
        String plural = key.substring(group + object.group().length() + 2).split("/", 2)[0];
        return Optional.of(Key.of(key.substring(0, group) + "/apiextensions.k8s.io/customresourcedefinitions/" + plural
                + "." + object.group()));
    }

    private void addUnrecognized(Key key, Bytes value) {
        if (KubernetesObject.isProtobuf(value)) {
            report.note(Note.CORRUPT, key.bytes().toString());
        } else {
            unrecognized.add(key);
        }
    }

    private void reportUnrecognized(Key key) {
        String text = key.bytes().text();
        // An object's key has at least a prefix, a resource and a name.
        boolean isAmongObjects = text.split("/", -1).length > 3
                && (text.startsWith("/registry/") || prefixesInUse.contains(prefixOf(key)));
        if (isAmongObjects) {
            report.note(Note.CORRUPT, key.bytes().toString());
        } else {
            report.skippedOtherKey();
        }
    }

    private static String prefixOf(Key key) {
        String text = key.bytes().text();
        return text.substring(0, text.indexOf('/', 1) + 1);
    }

    private Export manifests(Spool<FileEntry> objects) {
        Spool<FileEntry> documents = Export.newEntries();
        int count = 0;
        Bytes previous = Bytes.EMPTY;
        try {
            for (Spool.Item<FileEntry> item : objects) {
                ApiObject object = ApiObject.of(
                                new Key(item.entry().name()), item.entry().value())
                        .orElseThrow();
                if (item.sortKey().equals(previous)) {
                    report.note(Note.DUPLICATE, item.entry().name().toString());
                } else if (skipping.isMadeByAnother(object)) {
                    report.skipped(object);
                } else if (write(object, documents, count)) {
                    count++;
                }
                previous = item.sortKey();
            }
            return new Export(FileFormat.KUBERNETES, '/', documents, count, Losses.NONE, "", false);
        } catch (RuntimeException e) {
            documents.close();
            throw e;
        }
    }

    private boolean write(ApiObject object, Spool<FileEntry> documents, int rank) {
        Manifest.prepare(object, report::note);
        definitions.accept(object, report::note);
        try {
            documents.add(
                    Bytes.EMPTY,
                    rank,
                    new FileEntry(
                            Bytes.of(object.label()),
                            Bytes.of(YamlWriter.write(object.fields().map())),
                            Optional.empty()));
        } catch (UndecodableException _) {
            report.note(Note.CORRUPT, object.key().bytes().toString());
            return false;
        }
        report.exported(object);
        return true;
    }
}
