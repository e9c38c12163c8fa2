package io.e3fx.app.session.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.admin.ClientReport;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Scheduler;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The clients of all members, the busiest first.
 *
 * @param missing maps the name of each member that did not report its clients to the reason
 */
public record ObservedClients(List<ClientReport> clients, SortedMap<String, Gap> missing) {
    private static final int NOT_FOUND = 404;
    private static final int UNAUTHORIZED = 401;

    /** Why a member's clients are unknown. */
    public enum Gap {
        DENIED,
        UNSUPPORTED,
        UNAVAILABLE
    }

    /** Opens a member's admin API. */
    @FunctionalInterface
    public interface Opener {
        AdminClient open(ObservedMember member) throws IOException;
    }

    /** Asks all members in parallel for their clients. Needs no quorum. */
    public static ObservedClients read(List<ObservedMember> members, Opener admin, Scheduler scheduler)
            throws InterruptedException {
        SortedMap<String, Gap> missing = new ConcurrentSkipListMap<>();
        Map<ClientReport.Id, ClientReport> byId = new LinkedHashMap<>();
        FanOut.poll(scheduler, members, member -> readMember(member, admin, missing)).stream()
                .flatMap(List::stream)
                .forEach(client -> byId.merge(client.id(), client, ClientReport::plus));
        Comparator<ClientReport> order = Comparator.comparing(ClientReport::total, ClientReport.Method.BUSIEST_FIRST);
        return new ObservedClients(byId.values().stream().sorted(order).toList(), missing);
    }

    private static List<ClientReport> readMember(ObservedMember member, Opener admin, Map<String, Gap> missing)
            throws InterruptedException {
        Gap gap = Gap.UNAVAILABLE;
        // The admin API does not say which member has responded.
        if (member.observedState().isUp() && !member.route().kind().isShared()) {
            try (AdminClient client = admin.open(member)) {
                return client.clients(member.name());
            } catch (IOException | EtcdException e) {
                gap = switch (e) {
                    case RejectedException rejected when rejected.error().httpStatus() == UNAUTHORIZED -> Gap.DENIED;
                    case UnexpectedReplyException reply when reply.httpStatus() == NOT_FOUND -> Gap.UNSUPPORTED;
                    default -> Gap.UNAVAILABLE;
                };
            }
        }
        missing.put(member.name(), gap);
        return List.of();
    }
}
