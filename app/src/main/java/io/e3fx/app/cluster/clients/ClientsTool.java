package io.e3fx.app.cluster.clients;

import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.ObservedClients;
import io.e3fx.app.ui.Poll;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;

/** The Clients section of the Cluster page. It polls only while it is on screen. */
public record ClientsTool(Page page, MembersViewModel members) implements Tool {
    private static final String ID = "clients";
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    public static final AppCommand OPEN = new AppCommand(ID, Icon.USERS, AppCommand.Place.RAIL, Needs.NO_DIALOG);

    public static <M> Feature<M> feature(Function<M, MembersViewModel> members) {
        return Feature.live((page, of) -> new ClientsTool(page, members.apply(of)), OPEN);
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        Poll<ObservedClients> poll = new Poll<>(page.context().background(), INTERVAL::plus, () -> {
            List<ObservedMember> all = members.clusterProperty().get().members();
            return () -> read(all);
        });
        page.scope().add(poll::close);
        panes.addClusterSection(
                ID,
                page.text("clients.title"),
                () -> new ClientsView(page, poll, id -> panes.follow(new Link.Lease(id))));
        commands.on(OPEN, () -> panes.open(ID));
        ObservableValue<Boolean> isOffered = members.clusterProperty()
                .map(cluster -> cluster.members().stream().noneMatch(this::isEtcd));
        commands.offerWhen(OPEN, isOffered);
        panes.offerSectionWhen(ID, isOffered);
    }

    /** Whether the member's metrics show that it is etcd, which does not report its clients. */
    private boolean isEtcd(ObservedMember member) {
        return page.session()
                .facts(member)
                .filter(facts -> facts.process().last().isPresent() && !facts.isE3fxMember())
                .isPresent();
    }

    /** Reads each member's clients, with the admin token if the member is local, or else as the connection's user. */
    private ObservedClients read(List<ObservedMember> all) throws InterruptedException {
        ConnectionSettings access = page.session().access();
        // Ignore local members when a tunnel is used, because a loopback address then refers to another computer.
        List<MemberLayout> local =
                access.tunnel().isPresent() ? List.of() : page.host().localMembers();
        ObservedClients.Opener admin = member -> {
            Endpoint endpoint = new Endpoint(member.clientUrl().orElseThrow());
            for (MemberLayout one : local) {
                if (Hosts.isSame(one.endpoint(), endpoint)) {
                    return new MemberAdmin(one, ClientLimits.defaults()).client();
                }
            }
            return new AdminClient(endpoint, access.optionsForAnyCluster());
        };
        return ObservedClients.read(all, admin, page.context().clock());
    }
}
