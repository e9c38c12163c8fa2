package io.e3fx.app.shell.workspace;

import io.e3fx.app.page.Page;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.client.members.ObservedCluster;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/** Stores where a page has found its cluster's members. Confined to the FX thread. */
final class MemberRecording {

    private record Found(Origin connection, Optional<MemberAddresses> members) {}

    private MemberRecording() {}

    /** Stores only the page's own news, so that two pages that disagree do not keep rewriting the settings. */
    static Subscription follow(Page page, ObservableValue<ObservedCluster> polls, SettingsStore settingsStore) {
        return polls.map(_ -> new Found(
                        page.host().ownership(page.cluster()).own(),
                        page.session().access().members()))
                .subscribe((_, found) -> {
                    if (found.members().isPresent()) {
                        settingsStore.rememberPins(
                                settingsStore.pins().withMembers(found.connection(), found.members()));
                    }
                });
    }
}
