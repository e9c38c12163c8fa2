package io.e3fx.app.page;

import io.e3fx.app.formats.ByteSpelling;
import io.e3fx.app.terminal.ApiRequests;
import io.e3fx.app.terminal.RequestText.Program;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.http.RawRequest;

/**
 * Puts keys, values and requests for them on the clipboard.
 *
 * @param page the page with the keys
 */
public record CopyCommands(Page page) {

    /** Registers the commands. */
    public void register(CommandTable table) {
        table.on(AppCommand.COPY_PATH, this::copyPath)
                .on(AppCommand.COPY_VALUE, this::copyValue)
                .on(AppCommand.COPY_CURL, () -> copyRequest(Program.CURL))
                .on(AppCommand.COPY_ETCDCTL, () -> copyRequest(Program.ETCDCTL))
                .on(AppCommand.COPY_HTTPIE, () -> copyRequest(Program.HTTPIE));
    }

    private void copyPath() {
        page.cluster().keys().selectedProperty().get().ifPresent(path -> copy(path.text(), "copied.path"));
    }

    private void copyValue() {
        page.cluster()
                .editor()
                .stateProperty()
                .get()
                .shown()
                .flatMap(KeyNode::value)
                .ifPresent(this::copyValue);
    }

    /** Puts a value on the clipboard; bytes that are no text as base64, since others would get something else. */
    public void copyValue(Bytes value) {
        if (!value.isText()) {
            copy(ByteSpelling.BASE64.spell(value), "copied.value.base64");
        } else {
            copy(value.text(), "copied.value");
        }
    }

    /** Puts the request that reads the chosen key or directory on the clipboard. */
    private void copyRequest(Program program) {
        ShownCluster cluster = page.cluster();
        cluster.keys()
                .selectedProperty()
                .get()
                .ifPresent(path -> copyAs(
                        cluster.isDirectory(path)
                                ? requests().readBelow(path)
                                : requests().read(path),
                        program));
    }

    /** Puts the request for a change on the clipboard, as a line for this program. */
    public void copyAs(Write write, Program program) {
        requests()
                .of(write)
                .ifPresentOrElse(
                        request -> copyAs(request, program),
                        () -> page.host().warn(page.text("copied.line.noRequest")));
    }

    private void copyAs(RawRequest request, Program program) {
        page.cluster()
                .requestText()
                .line(program, request)
                .ifPresentOrElse(
                        line -> copy(line, "copied.line." + program),
                        () -> page.host().warn(page.text("copied.line.none")));
    }

    private void copy(String text, String what) {
        page.host().copy(text, page.text(what));
    }

    private ApiRequests requests() {
        return page.cluster().apiRequests();
    }
}
