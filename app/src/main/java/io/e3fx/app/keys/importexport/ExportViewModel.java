package io.e3fx.app.keys.importexport;

import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.files.SaveTarget;
import io.e3fx.keyspace.formats.Export;
import io.e3fx.keyspace.formats.ExportAdapter;
import io.e3fx.keyspace.formats.ExportLists;
import io.e3fx.keyspace.formats.ExportSource;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.KeyNames;
import io.e3fx.keyspace.formats.LeasedKeys;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.formats.SelectedKeys;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import io.e3fx.keyspace.kubernetes.ExportReport;
import io.e3fx.keyspace.kubernetes.LostNamespace;
import io.e3fx.keyspace.kubernetes.ObjectExport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;

/**
 * Runs an export: reads the keys once, previews them in the selected format, and writes them to disk. Closing the
 * view-model cancels any work in progress. Confined to the FX thread.
 */
public final class ExportViewModel implements AutoCloseable {

    public sealed interface State {
        /** The keys are being read. The total is 0 while it is unknown. */
        record Reading(int keyCount, long total) implements State {}

        /** The keys are being checked for data that the selected file format cannot represent. */
        record Preparing() implements State {}

        /** The keys could not be read, or their revision was compacted during the read. */
        record ReadFailed(EtcdException failure) implements State {}

        /** The temporary file could not be used. */
        record DiskFailed(String details) implements State {}

        /**
         * The keys are ready to be written.
         *
         * @param revision the revision at which they were read; absent for the v2 API
         * @param preview a preview of the start of the file
         */
        record Ready(int keyCount, OptionalLong revision, Losses losses, String preview, boolean hasLists)
                implements State {}

        /** Kubernetes objects are ready to be written. The preview lists them. */
        record ObjectsReady(int count, long revision, ExportReport report, Optional<LostNamespace> lost, String preview)
                implements State {}

        record Writing(int writtenCount, int keyCount) implements State {}
    }

    public sealed interface Written {
        /** The file or folder is complete. */
        record Done(Path destination) implements Written {}

        /** An I/O error occurred. The destination file or folder is unchanged. */
        record Failed(String details) implements Written {}
    }

    /** The longest text that is copied to the clipboard. */
    static final int MAX_COPIED_CHARACTERS = 1_000_000;

    private static final int KEYS_PER_PROGRESS_UPDATE = 500;

    /** A namespace is looked up once the user has stopped typing, because that lists all selected keys. */
    private static final Duration NAMESPACE_DEBOUNCE = Duration.ofMillis(700);

    private final KeyAccess keys;
    private final char separator;
    private final Latest work;
    private final Background background;
    private final ObjectProperty<FileFormat> format = new SimpleObjectProperty<>(FileFormat.NESTED_JSON);
    private final ObjectProperty<KeyNames> names = new SimpleObjectProperty<>(KeyNames.FULL);
    private final BooleanProperty writesLists = new SimpleBooleanProperty(true);
    private final BooleanProperty includesLeased = new SimpleBooleanProperty();
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Reading(0, 0));
    private Optional<ExportSource> source = Optional.empty();
    private Optional<Export> export = Optional.empty();
    private OptionalLong revision = OptionalLong.empty();
    private List<TreePath> selected = List.of();
    private String namespace = "";
    private EncryptionKeys encryption = EncryptionKeys.NONE;
    private boolean isRead;
    private boolean isFormatSelected;

    public ExportViewModel(KeyAccess keys, char separator, Background background) {
        this.keys = keys;
        this.separator = separator;
        this.background = background;
        this.work = new Latest(background);
        names.subscribe((_, _) -> prepareExport());
        writesLists.subscribe((_, _) -> prepareExport());
        includesLeased.subscribe((_, _) -> prepareExport());
        format.subscribe((_, now) -> {
            if (!export.map(Export::format).equals(Optional.of(now))) {
                isFormatSelected = true;
                changeFormat();
            }
        });
    }

    /** The formats that this keyspace can be exported in. */
    List<FileFormat> formats() {
        return Stream.of(FileFormat.values())
                .filter(one -> one != FileFormat.KUBERNETES || keys.revisions().isPresent())
                .toList();
    }

    /** The output format. Defaults to a format that can represent every key that was read. */
    public ObjectProperty<FileFormat> formatProperty() {
        return format;
    }

    public ObjectProperty<KeyNames> namesProperty() {
        return names;
    }

    /** Whether numbered keys become lists, in the formats that have them. */
    public BooleanProperty writesListsProperty() {
        return writesLists;
    }

    /** Whether keys are exported although they lose their leases or TTLs. */
    public BooleanProperty includesLeasedProperty() {
        return includesLeased;
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** The import destination that gives the exported keys their names again. Empty if the file names their directory. */
    String importPrefix() {
        Bytes prefix = source.map(ExportSource::strippedPrefix).orElse(Bytes.EMPTY);
        boolean isFull = names.get() == KeyNames.FULL && format.get().offersFullNames();
        return isFull && !TreePath.ofPrefix(prefix).isRoot() ? "" : prefix.toString();
    }

    /** The prefix of the exported directory if the file's names include it; otherwise empty. */
    String namedDirectory() {
        Bytes prefix = source.map(ExportSource::strippedPrefix).orElse(Bytes.EMPTY);
        return format.get().writesFullNames(names.get()) ? prefix.toString() : "";
    }

    /** Reads the given keys and directories recursively. They must not overlap. */
    public void read(List<TreePath> selection) {
        selected = selection.stream().sorted().toList();
        read();
    }

    private void read() {
        if (format.get() == FileFormat.KUBERNETES) {
            readObjects(Duration.ZERO);
        } else {
            read(format.get().supportsTtl());
        }
    }

    /** Objects are read separately, so a change to or from their format reads again. */
    private void changeFormat() {
        if (format.get() != FileFormat.KUBERNETES && source.isPresent()) {
            prepareExport();
        } else if (!selected.isEmpty()) {
            read();
        }
    }

    /** Sets the namespace, empty for all, and the keys of an export in the Kubernetes format. */
    void selectObjects(String newNamespace, EncryptionKeys newEncryption) {
        namespace = newNamespace;
        encryption = newEncryption;
        if (format.get() == FileFormat.KUBERNETES) {
            readObjects(NAMESPACE_DEBOUNCE);
        }
    }

    private void readObjects(Duration delay) {
        close();
        state.set(new State.Reading(0, 0));
        List<TreePath> paths = selected;
        String wanted = namespace;
        EncryptionKeys opening = encryption;
        run(delay, () -> {
            ObjectExport.Result result = ObjectExport.read(
                    new SelectedKeys(keys, paths),
                    wanted,
                    opening,
                    (count, total) -> post(new State.Reading(count, total)));
            String preview = result.export().preview();
            return () -> {
                export = Optional.of(result.export());
                state.set(new State.ObjectsReady(
                        result.export().keyCount(), result.revision(), result.report(), result.lost(), preview));
            };
        });
    }

    private void read(boolean withTtls) {
        close();
        state.set(new State.Reading(0, 0));
        ExportSource into = new ExportSource(selected, separator);
        source = Optional.of(into);
        run(Duration.ZERO, () -> {
            OptionalLong at = into.read(keys, withTtls, (count, total) -> post(new State.Reading(count, total)));
            return () -> {
                revision = at;
                isRead = true;
                prepareExport();
            };
        });
    }

    private void prepareExport() {
        if (!isRead) {
            return;
        }
        ExportSource all = source.orElseThrow();
        Optional<FileFormat> wanted = isFormatSelected ? Optional.of(format.get()) : Optional.empty();
        dropExport();
        state.set(new State.Preparing());
        KeyNames keyNames = names.get();
        LeasedKeys leased = includesLeased.get() ? LeasedKeys.INCLUDE : LeasedKeys.SKIP;
        boolean withLists = writesLists.get();
        run(Duration.ZERO, () -> {
            Export adapted = wanted.map(one -> ExportAdapter.adapt(all, one, keyNames, leased, separator))
                    .orElseGet(
                            () -> ExportAdapter.adaptKeepingAllKeys(all, keyNames, leased, separator, FileFormat.CSV));
            Export prepared = withLists ? ExportLists.apply(adapted) : adapted;
            String preview = prepared.preview();
            return () -> {
                export = Optional.of(prepared);
                format.set(prepared.format());
                if (prepared.format().supportsTtl() && all.hasSkippedTtls()) {
                    // Read the keys again, so that they and their TTLs are from the same time.
                    read(true);
                } else {
                    state.set(new State.Ready(
                            prepared.keyCount(), revision, prepared.losses(), preview, prepared.hasLists()));
                }
            };
        });
    }

    /** Background work that returns an action to run on the FX thread. */
    private interface Step {
        Runnable run() throws IOException, EtcdException, InterruptedException;
    }

    private void run(Duration delay, Step step) {
        work.request(
                delay,
                () -> {
                    try {
                        return step.run();
                    } catch (IOException | UncheckedIOException e) {
                        return (Runnable) () -> fail(new State.DiskFailed(details(e)));
                    }
                },
                Runnable::run,
                failure -> fail(new State.ReadFailed(failure)));
    }

    private void fail(State failure) {
        close();
        state.set(failure);
    }

    /**
     * Writes the keys, if they are ready.
     *
     * @param destination the file, or the folder to create
     */
    public void write(SaveTarget destination, Consumer<? super Written> done) {
        State ready = state.get();
        if (ready instanceof State.Ready || ready instanceof State.ObjectsReady) {
            Export prepared = export.orElseThrow();
            state.set(new State.Writing(0, prepared.keyCount()));
            IntConsumer progress = count -> {
                if (count % KEYS_PER_PROGRESS_UPDATE == 0) {
                    post(new State.Writing(count, prepared.keyCount()));
                }
            };
            Consumer<Written> finish = result -> {
                state.set(ready);
                done.accept(result);
            };
            work.request(
                    () -> write(prepared, destination, progress),
                    finish,
                    failure -> finish.accept(new Written.Failed(failure.details())));
        }
    }

    /** Passes on the file's text, if the keys are ready. It is absent if it is too long to copy. */
    void readText(Consumer<Optional<String>> done) {
        if (state.get() instanceof State.Ready) {
            Export prepared = export.orElseThrow();
            run(Duration.ZERO, () -> {
                Optional<String> text = prepared.text(MAX_COPIED_CHARACTERS);
                return () -> done.accept(text);
            });
        }
    }

    private static Written write(Export prepared, SaveTarget destination, IntConsumer progress) {
        try {
            return new Written.Done(destination.write(path -> prepared.write(path, progress)));
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return new Written.Failed(details(e));
        }
    }

    private static String details(Exception failure) {
        ShownErrors.logCause(failure);
        Throwable cause = failure instanceof UncheckedIOException ? failure.getCause() : failure;
        return String.valueOf(Objects.requireNonNullElse(cause, failure).getMessage());
    }

    /** Reports progress from any thread. The update is ignored once the export has moved to another phase. */
    private void post(State next) {
        background.mailbox().post(() -> {
            if (next.getClass().isInstance(state.get())) {
                state.set(next);
            }
        });
    }

    /** Closes the export in the background, because freeing a large temporary file is slow. */
    private void dropExport() {
        work.cancel();
        export.ifPresent(prepared -> background.execute(prepared::close));
        export = Optional.empty();
    }

    @Override
    public void close() {
        dropExport();
        source.ifPresent(all -> background.execute(all::close));
        source = Optional.empty();
        isRead = false;
    }
}
