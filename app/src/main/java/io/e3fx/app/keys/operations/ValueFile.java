package io.e3fx.app.keys.operations;

import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.plan.LocalFiles;
import io.e3fx.keyspace.plan.OperationLimits;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Reads a file as the value of a key. */
final class ValueFile {

    private ValueFile() {}

    /** Reads in the background, and passes on either the file's exact bytes or why they cannot be a value. */
    static void read(
            Path file,
            PageContext context,
            ConnectionSettings connection,
            Consumer<Bytes> use,
            Consumer<String> reject) {
        Texts texts = context.texts();
        int limit = OperationLimits.defaults().maxFileBytes();
        context.background().run(() -> LocalFiles.read(file, limit), content -> {
            switch (content) {
                case LocalFiles.Content.Data(Bytes bytes)
                when !bytes.isText() && connection.has(Trait.TEXT_PATHS) -> reject.accept(texts.get("file.notText"));
                case LocalFiles.Content.Data(Bytes bytes) -> use.accept(bytes);
                case LocalFiles.Content.TooLarge(int maxBytes) ->
                    reject.accept(texts.get("file.tooLarge", maxBytes / 1024));
                case LocalFiles.Content.Unreadable(String details) ->
                    reject.accept(texts.get("file.unreadable", details));
            }
        });
    }
}
