package io.e3fx.app.console;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.requests.RawRequests;
import io.e3fx.client.http.RawRequest;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.util.List;
import java.util.Optional;

/** The Requests pane of a cluster's page, and the dialog that sends a request. */
public final class RequestsTool implements Tool {

    /** Prompts for a curl command and sends its request. */
    public static final AppCommand RUN = new AppCommand("runCurl", Icon.TERMINAL, AppCommand.Place.CLUSTER);

    public static final List<AppCommand> COMMANDS = List.of(RUN);

    private final Page page;
    private final JournaledKeys keys;
    private final RawRequests sender;
    private final RequestsViewModel requests;

    /** Creates the tool. {@code keys} records what a request changes in the journal. */
    public RequestsTool(Page page, RequestsViewModel requests, JournaledKeys keys, RawRequests sender) {
        this.page = page;
        this.keys = keys;
        this.sender = sender;
        this.requests = requests;
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        panes.add("requests", page.text("requests.title"), Icon.TERMINAL, new RequestsPane(page, requests, this::run));
        commands.on(RUN, () -> run(Optional.empty()));
    }

    private void run(Optional<RawRequest> replayed) {
        RawRequests journaled = request -> keys.run(request, () -> sender.run(request), RawRequests.Response::reply);
        new RequestRunDialog(page, journaled, replayed).show();
    }
}
