package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.operations.DestinationFields.Choices;
import io.e3fx.app.keys.operations.KeyScope;
import io.e3fx.app.page.CopyDestination;
import io.e3fx.client.ApiVersion;
import java.util.List;
import java.util.Optional;

/**
 * One use of "Copy to". The destination's page previews and runs the copy, so that its journal records the writes.
 * Confined to the FX thread.
 */
record CopyTo(Workspace source, KeyScope scope, List<CopyDestination> all, PagesHost host) {

    /** Starts with the source's own keyspace, or with another cluster if that accepts no write. */
    static void start(Workspace source, PagesHost host) {
        List<CopyDestination> all = host.copyDestinations(source);
        if (all.isEmpty()) {
            host.warn(source.texts().get("destination.none"));
            return;
        }
        ApiVersion api = source.cluster().session().access().api();
        Optional<CopyDestination> own = all.stream()
                .filter(each ->
                        each.tab().equals(source.cluster()) && each.access().api() == api)
                .findFirst();
        CopyDestination initial = own.filter(_ -> source.isWritable())
                .or(() ->
                        all.stream().filter(each -> host.isWritable(each.tab())).findFirst())
                .or(() -> own)
                .orElse(all.getFirst());
        CopyTo copy = new CopyTo(source, KeyScope.of(source.cluster().selection()), all, host);
        source.askToCopy(copy.scope, new Choices(all, own, initial, copy::preview), Optional.empty());
    }

    private void preview(CopyDestination destination, String path) {
        Choices choices = new Choices(all, Optional.of(destination), destination, this::preview);
        host.onDestination(source, destination, page -> page.askToCopy(scope, choices, Optional.of(path)));
    }
}
