package io.e3fx.app.console;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.requests.RawRequests;
import io.e3fx.app.session.requests.RequestSender;
import io.e3fx.client.http.Request;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.undo.JournaledKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The Requests pane of a cluster's page, and the dialog that sends a request. */
public final class RequestsTool implements Tool {

    /** Prompts for an etcdctl or curl command and runs it. */
    public static final AppCommand RUN =
            new AppCommand("runCurl", Icon.TERMINAL, AppCommand.Place.CLUSTER, Needs.NO_DIALOG);

    private final Page page;
    private final RequestSender sender;
    private final RequestsViewModel requests;
    private final Supplier<ObservedCluster> members;
    private final List<String> history = new ArrayList<>();

    public static <M> Feature<M> feature(Function<M, JournaledKeys> access, Function<M, ObservedCluster> members) {
        return Feature.optional(
                (page, of) -> page.session()
                        .rawRequests()
                        .map(sender -> new RequestsTool(page, access.apply(of), sender, () -> members.apply(of))),
                RUN);
    }

    private RequestsTool(Page page, JournaledKeys keys, RawRequests http, Supplier<ObservedCluster> members) {
        this.members = members;
        this.page = page;
        this.sender = new RequestSender(
                http, page.session().commandCalls(), page.cluster().kubernetesGuard(), keys);
        requests = new RequestsViewModel(page.cluster()::memberName);
        page.cluster().onRequests(requests::accept);
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        panes.add(
                "requests",
                page.text("requests.title"),
                Icon.TERMINAL,
                () -> new RequestsPane(page, requests, this::run));
        commands.on(RUN, () -> run(Optional.empty()));
    }

    private void run(Optional<Request> replayed) {
        RequestRunViewModel model = new RequestRunViewModel(page, sender, members, RequestRunDialog.confirmation(page));
        replayed.ifPresent(model::replay);
        new RequestRunDialog(page, model, history, replayed.isPresent()).show();
    }
}
