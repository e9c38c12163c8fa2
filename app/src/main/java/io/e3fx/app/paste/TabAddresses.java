package io.e3fx.app.paste;

import io.e3fx.client.members.Hosts;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The member addresses that a tab uses, to compare with those in a pasted command. */
public record TabAddresses(List<Endpoint> endpoints) {

    /** Other URLs that the members advertise are excluded, because from this machine they may lead to another cluster. */
    public static TabAddresses of(List<Endpoint> entered, ObservedCluster cluster) {
        return new TabAddresses(Stream.concat(
                        entered.stream(),
                        cluster.members().stream().flatMap(member -> member.clientUrl().map(Endpoint::new).stream()))
                .toList());
    }

    /** Returns the same text for lists that differ only in their schemes, case or order. */
    static String normalize(String list) {
        try {
            return Endpoint.parseList(list).stream()
                    .map(endpoint -> endpoint.authority().toLowerCase(Locale.ROOT))
                    .sorted()
                    .collect(Collectors.joining(","));
        } catch (IllegalArgumentException _) {
            return list;
        }
    }

    /** Whether a listed endpoint is not the tab's. Behind a wrapper, a loopback address says nothing either way. */
    public boolean lacksAny(String list, boolean isWrapped) {
        try {
            return !list.isEmpty()
                    && Endpoint.parseList(list.replaceAll("\\[([0-9.]+)]", "$1")).stream()
                            .filter(named -> !(isWrapped && Hosts.isRelative(named.host())))
                            .anyMatch(named -> endpoints.stream().noneMatch(own -> Hosts.isSame(own, named)));
        } catch (IllegalArgumentException _) {
            return true;
        }
    }
}
