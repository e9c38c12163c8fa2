package io.e3fx.app.exchange;

import io.e3fx.app.exchange.FileContents.Naming;
import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.Latest;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Subtree;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.launcher.client.Key;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;

/** Keys that are read, and how they look in a format, before they are written. Confined to the FX thread. */
public final class ExportViewModel implements AutoCloseable {

    /** How far it is. */
    public sealed interface State {
        /** Keys are read, or put into the format. */
        record Working() implements State {}

        /** They could not be read. */
        record Unread(Key key, SubtreeReader.Result why) implements State {}

        /**
         * They can be written.
         *
         * @param keyCount how many
         * @param losses what does not go along
         * @param beginning of the file
         */
        record Ready(int keyCount, Losses losses, String beginning) implements State {}
    }

    /** More of it is not shown beforehand. */
    private static final int BEGINNING = 2_000;

    private final KeyAccess keys;
    private final KeyNaming naming;
    private final Latest work;
    private final Background background;
    private final ObjectProperty<FileFormat> format = new SimpleObjectProperty<>(FileFormat.NESTED_JSON);
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Working());
    private Optional<Source> source = Optional.empty();
    private Optional<FileContents> fitted = Optional.empty();

    /**
     * What was read.
     *
     * @param directory in which the names are
     */
    private record Source(List<Subtree> subtrees, Key directory) {}

    /** Reads nothing yet. */
    public ExportViewModel(KeyAccess keys, ClusterAccess access, Background background) {
        this.keys = keys;
        this.naming = KeyNaming.of(access);
        this.background = background;
        this.work = new Latest(background);
        format.subscribe(_ -> fit());
    }

    /** What they are written as. */
    public ObjectProperty<FileFormat> formatProperty() {
        return format;
    }

    /** How far it is. */
    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /** Reads these keys, and directories with all that is listed below them; none lies in another. */
    public void read(List<Key> paths) {
        work.run(() -> readAll(paths), read -> {
            if (read instanceof Read.All(Source all)) {
                source = Optional.of(all);
                fit();
            } else if (read instanceof Read.None(State.Unread unread)) {
                state.set(unread);
            }
        });
    }

    private sealed interface Read {
        record All(Source source) implements Read {}

        record None(State.Unread why) implements Read {}
    }

    private Read readAll(List<Key> paths) {
        List<Subtree> subtrees = new ArrayList<>();
        int nodes = 0;
        long bytes = 0;
        for (Key path : paths) {
            SubtreeReader.Bounds left = new SubtreeReader.Bounds(
                    Math.max(1, FileLimits.EXPORTED.maxNodes() - nodes),
                    Math.max(1, FileLimits.EXPORTED.maxValueBytes() - bytes));
            SubtreeReader.Result result =
                    new SubtreeReader(keys, left).read(path, Thread.currentThread()::isInterrupted, _ -> {});
            if (!(result instanceof SubtreeReader.Result.Read(Subtree subtree))) {
                return new Read.None(new State.Unread(path, result));
            }
            subtrees.add(subtree);
            nodes += subtree.nodes().size();
            bytes += subtree.valueBytes();
        }
        boolean isOneDirectory =
                subtrees.size() == 1 && subtrees.getFirst().nodes().getFirst().isDirectory();
        return new Read.All(new Source(subtrees, isOneDirectory ? paths.getFirst() : common(paths)));
    }

    /** The directory that all are in. */
    private static Key common(List<Key> paths) {
        Key directory = paths.getFirst().parent();
        for (Key path : paths) {
            while (!path.isAtOrBelow(directory)) {
                directory = directory.parent();
            }
        }
        return directory;
    }

    private void fit() {
        fitted = Optional.empty();
        state.set(new State.Working());
        source.ifPresent(all -> {
            FileFormat wanted = format.get();
            work.run(() -> fit(all, wanted), result -> {
                fitted = Optional.of(result.contents());
                state.set(new State.Ready(
                        result.contents().entries().size(), result.contents().losses(), result.beginning()));
            });
        });
    }

    private record Fitted(FileContents contents, String beginning) {}

    private Fitted fit(Source all, FileFormat wanted) {
        Naming names = wanted == FileFormat.ETCDCTL ? Naming.WHOLE : Naming.RELATIVE;
        FileContents contents =
                FormatFitting.fit(naming.contents(all.subtrees(), all.directory(), names), wanted, naming.separator());
        String text = wanted == FileFormat.FOLDER
                ? String.join(
                        "\n",
                        contents.entries().stream()
                                .limit(BEGINNING / 20)
                                .map(entry -> entry.name().text())
                                .toList())
                : wanted.text(contents.entries(), naming.separator());
        return new Fitted(contents, beginning(text));
    }

    /** Without the byte-order mark, which nobody sees. */
    private static String beginning(String text) {
        String seen = text.startsWith("\uFEFF") ? text.substring(1) : text;
        return seen.length() > BEGINNING ? seen.substring(0, BEGINNING) + "\u2026" : seen;
    }

    /**
     * Writes them, if they are ready.
     *
     * @param place the file, or the folder in which a new one is made
     * @param done told where they are, or what the system says
     */
    public void write(Path place, Consumer<? super Written> done) {
        FileFormat wanted = format.get();
        fitted.ifPresent(contents -> background.run(() -> written(contents, wanted, place), done));
    }

    /** What became of it. */
    public sealed interface Written {
        /** They are there. */
        record Done(Path place) implements Written {}

        /** Something of that name is there, and stays as it is. */
        record Exists(String place) implements Written {}

        /** The disk did not take them. */
        record Failed(String details) implements Written {}
    }

    private Written written(FileContents contents, FileFormat wanted, Path place) {
        try {
            KeyFiles.write(contents, wanted, naming.separator(), place);
            return new Written.Done(place);
        } catch (FileAlreadyExistsException e) {
            return new Written.Exists(e.getFile());
        } catch (IOException e) {
            return new Written.Failed(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        work.cancel();
    }
}
