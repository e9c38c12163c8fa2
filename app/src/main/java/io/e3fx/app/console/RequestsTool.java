package io.e3fx.app.console;

import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.session.requests.RawRequests;
import io.e3fx.client.http.RawRequest;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.util.List;

/** The Requests pane of a cluster's page, and the dialog that sends a request. */
public final class RequestsTool implements RequestsPane.Actions, Tool {

    /** Prompts for a curl command and sends its request. */
    public static final AppCommand RUN = new AppCommand("runCurl", Icon.TERMINAL, AppCommand.Place.CLUSTER);

    public static final List<AppCommand> COMMANDS = List.of(RUN);

    private final Page page;
    private final JournaledKeys keys;
    private final RawRequests sender;
    private final RequestsPane pane;

    /**
     * Creates the tool.
     *
     * @param requests the request log
     * @param keys records what a request changes in the journal
     */
    public RequestsTool(Page page, RequestsViewModel requests, JournaledKeys keys, RawRequests sender) {
        this.page = page;
        this.keys = keys;
        this.sender = sender;
        this.pane = new RequestsPane(requests, page.context().texts(), this);
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        panes.add("requests", page.text("requests.title"), Icon.TERMINAL, pane);
        commands.on(RUN, this::runCurl);
    }

    @Override
    public RequestText text(LoggedRequest request) {
        return RequestText.to(page.cluster().session().access(), request.endpoint());
    }

    @Override
    public void copy(String text, String what) {
        page.host().copy(text, what);
    }

    @Override
    public void replay(RawRequest request) {
        dialog().showReplay(request);
    }

    @Override
    public void runCurl() {
        dialog().showCurl();
    }

    @Override
    public void close() {
        pane.close();
    }

    /** The effect of a raw request is unknown, so anything but a read is treated as a bulk change. */
    private void confirm(RawRequest request, Runnable send) {
        if (request.isRead()) {
            send.run();
        } else {
            page.safeguard().confirmIfProduction(request.method() + " " + request.path(), send);
        }
    }

    private RequestRunDialog dialog() {
        PageContext context = page.context();
        return new RequestRunDialog(
                page.host().window(),
                request -> keys.run(request, () -> sender.run(request), RawRequests.Response::reply),
                this::confirm,
                context.background(),
                context.texts(),
                context.failureMessages());
    }
}
