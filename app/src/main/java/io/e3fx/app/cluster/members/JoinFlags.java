package io.e3fx.app.cluster.members;

import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.FormArea;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cli.eject.Quoting;
import io.e3fx.launcher.health.MemberQuotas;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the flags with which an added member joins. Confined to the FX thread. */
final class JoinFlags {
    private final Page page;
    private final Supplier<ObservedCluster> observed;

    /** The names entered for added members, by peer URLs. etcd learns a member's name only when the member starts. */
    private final Map<Set<URI>, String> names = new HashMap<>();

    JoinFlags(Page page, Supplier<ObservedCluster> observed) {
        this.page = page;
        this.observed = observed;
    }

    void rememberName(List<URI> peerUrls, String name) {
        names.put(Set.copyOf(peerUrls), name);
    }

    void show(List<URI> peerUrls, List<Member> members) {
        Member added = members.stream()
                .filter(member -> member.peerUrls().containsAll(peerUrls))
                .findFirst()
                .orElseThrow();
        String cluster = members.stream()
                .flatMap(member -> member.peerUrls().stream().map(url -> name(member) + "=" + url))
                .sorted()
                .collect(Collectors.joining(","));
        Optional<String> quota = MemberQuotas.flagForNewMember(observed.get().members(), page.session()::facts);
        Stream<String> identity = Stream.of(
                "--name=" + name(added),
                "--initial-advertise-peer-urls=" + MemberRow.urls(peerUrls),
                "--initial-cluster=" + cluster,
                "--initial-cluster-state=existing");
        String flags = Stream.concat(identity, quota.stream()).map(Quoting::sh).collect(Collectors.joining(" \\\n"));
        Controls ui = page.controls("membership");
        FormArea area = ui.named("flags", FormArea.readOnly(flags), "dialog-path");
        area.setPrefRowCount(7);
        Form form = page.form(Icon.TERMINAL, "membership.join", name(added));
        form.widen();
        form.add(area)
                .paragraph(ui.texts()
                        .join(
                                quota.isEmpty() ? ui.text("join.quota") : "",
                                added.isLearner() ? ui.text("join.learner") : ""))
                .confirm(() -> page.host().copy(flags, ui.text("flags")));
    }

    /**
     * Returns the member's name. An unstarted member has none yet, so this returns the name that the user entered, or
     * else the member's ID. Any unique name works, because etcd matches members by their peer URLs.
     */
    private String name(Member member) {
        return member.clientUrls().isEmpty()
                ? names.getOrDefault(Set.copyOf(member.peerUrls()), member.id())
                : member.name();
    }
}
