package io.e3fx.launcher.robustness;

import static io.e3fx.launcher.robustness.Violation.Kind.BROKEN_LOG;
import static io.e3fx.launcher.robustness.Violation.Kind.FALSE_COMPACTION;
import static io.e3fx.launcher.robustness.Violation.Kind.HASH_MISMATCH;
import static io.e3fx.launcher.robustness.Violation.Kind.LEASE_EXPIRED_EARLY;
import static io.e3fx.launcher.robustness.Violation.Kind.LEASE_NOT_ATOMIC;
import static io.e3fx.launcher.robustness.Violation.Kind.LEASE_NOT_EXPIRED;
import static io.e3fx.launcher.robustness.Violation.Kind.LEASE_RESURRECTED;
import static io.e3fx.launcher.robustness.Violation.Kind.LOST_WRITE;
import static io.e3fx.launcher.robustness.Violation.Kind.STALE;
import static io.e3fx.launcher.robustness.Violation.Kind.UNEXPLAINED_REVISION;
import static io.e3fx.launcher.robustness.Violation.Kind.WRONG_EVENTS;
import static io.e3fx.launcher.robustness.Violation.Kind.WRONG_RESPONSE;
import static java.util.stream.Collectors.groupingBy;

import io.e3fx.launcher.robustness.History.Cancelled;
import io.e3fx.launcher.robustness.History.Entry;
import io.e3fx.launcher.robustness.History.Event;
import io.e3fx.launcher.robustness.History.Events;
import io.e3fx.launcher.robustness.History.Failure;
import io.e3fx.launcher.robustness.History.Hash;
import io.e3fx.launcher.robustness.History.LeaseCall;
import io.e3fx.launcher.robustness.History.Notification;
import io.e3fx.launcher.robustness.History.Operation;
import io.e3fx.launcher.robustness.History.Progress;
import io.e3fx.launcher.robustness.History.Response;
import io.e3fx.launcher.robustness.History.Watch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * Finds the violations in a history.
 *
 * <p>Checking linearizability needs no search, because each response's revision gives its position in the total order.
 * A history is linearizable if:
 * <ul>
 * <li>every revision results from exactly one request or lease expiry;
 * <li>every response equals the model's response at that revision; and
 * <li>no operation is ordered before a revision that a client had seen when the operation started.
 * </ul>
 */
final class Checker {
    private static final long NEVER = Long.MAX_VALUE;

    private final History history;
    private final Model model;
    private final List<Violation> violations = new ArrayList<>();

    /** For each revision, the time at which any client first saw that revision or a later one. */
    private final NavigableMap<Long, Long> seenNanos = new TreeMap<>();

    /** The revisions of acknowledged writes. */
    private final Set<Long> acknowledged = new HashSet<>();

    /** The revision that deleted the keys of each lease. */
    private final Map<Long, Long> expiries = new HashMap<>();

    private Checker(History history) {
        this.history = history;
        this.model = new Model(history.log());
    }

    static List<Violation> check(History history) {
        Checker checker = new Checker(history);
        checker.checkLog();
        if (checker.violations.isEmpty()) {
            checker.collectSightings();
            history.operations().forEach(checker::checkOperation);
            checker.checkUnacknowledgedRevisions();
            history.watches().forEach(checker::checkWatch);
            checker.checkLeases();
            checker.checkHashes();
        }
        return checker.violations;
    }

    private void checkLog() {
        long previous = Model.FIRST_REVISION;
        for (Event event : history.log()) {
            if (event.revision() != previous && event.revision() != previous + 1) {
                report(BROKEN_LOG, event + " follows revision " + previous);
            }
            previous = event.revision();
        }
    }

    private void collectSightings() {
        for (Operation operation : history.operations()) {
            if (operation.outcome() instanceof Response response) {
                seenNanos.merge(response.revision(), operation.endNanos(), Math::min);
            }
        }
        for (Watch watch : history.watches()) {
            for (Notification notification : watch.notifications()) {
                if (notification instanceof Events(var nanos, var events)) {
                    seenNanos.merge(events.getLast().revision(), nanos, Math::min);
                }
            }
        }
        long earliest = NEVER;
        for (Map.Entry<Long, Long> observation : seenNanos.descendingMap().entrySet()) {
            earliest = Math.min(earliest, observation.getValue());
            observation.setValue(earliest);
        }
    }

    private long seenNanos(long revision) {
        return Optional.ofNullable(seenNanos.ceilingEntry(revision))
                .map(Map.Entry::getValue)
                .orElse(NEVER);
    }

    private void checkOperation(Operation operation) {
        if (operation.outcome() instanceof Response response) {
            checkResponse(operation, response);
        } else if (operation.outcome() == Failure.COMPACTED
                && !(operation.request() instanceof Request.Range range
                        && range.revision() != Request.LATEST
                        && history.compactions().stream().anyMatch(revision -> revision > range.revision()))) {
            report(FALSE_COMPACTION, operation.toString());
        }
    }

    private void checkResponse(Operation operation, Response response) {
        long revision = response.revision();
        boolean wrote = wrote(operation.request(), response);
        long before = wrote ? revision - 1 : revision;
        if (!model.has(before) || !model.has(revision)) {
            report(wrote ? LOST_WRITE : WRONG_RESPONSE, operation + " is outside the log");
            return;
        }
        Model.Effect expected = model.execute(operation.request(), before);
        if (wrote && !(expected.events().equals(model.events(revision)) && acknowledged.add(revision))) {
            report(LOST_WRITE, operation + ", but the log has " + model.events(revision));
        } else if (!expected.response().equals(response)) {
            report(WRONG_RESPONSE, operation + ", expected " + expected.response());
        }
        if (isLinearizable(operation.request()) && seenNanos(before + 1) < operation.startNanos()) {
            report(STALE, operation + ", but revision " + (before + 1) + " was seen at " + seenNanos(before + 1));
        }
    }

    /**
     * Whether the request created a new revision. For a transaction it is enough to look for a put, because in this
     * workload every transaction that writes contains one.
     */
    private static boolean wrote(Request request, Response response) {
        return switch (request) {
            case Request.Put _ -> true;
            case Request.Delete _ -> !response.entries().isEmpty();
            case Request.Range _ -> false;
            case Request.Txn txn ->
                (response.succeeded() ? txn.success() : txn.failure()).stream().anyMatch(Request.Put.class::isInstance);
        };
    }

    private static boolean isLinearizable(Request request) {
        return !(request instanceof Request.Range range && range.serializable());
    }

    /**
     * Checks that each revision that no client saw acknowledged is explained by a request with an unknown outcome, or
     * by a lease expiry. The first matching request is taken. This is safe, because several requests can match only if
     * they all delete the same key, which makes them interchangeable.
     */
    private void checkUnacknowledgedRevisions() {
        List<Operation> unknown = new ArrayList<>(history.operations());
        unknown.removeIf(operation -> operation.outcome() != Failure.UNKNOWN);
        LongStream.rangeClosed(Model.FIRST_REVISION + 1, model.lastRevision())
                .filter(revision -> !acknowledged.contains(revision))
                .forEach(revision -> unknown.stream()
                        .filter(operation -> explains(operation, revision))
                        .findFirst()
                        .ifPresentOrElse(unknown::remove, () -> checkExpiry(revision)));
    }

    private boolean explains(Operation operation, long revision) {
        return operation.startNanos() <= seenNanos(revision)
                && model.execute(operation.request(), revision - 1).events().equals(model.events(revision));
    }

    private void checkExpiry(long revision) {
        List<Event> events = model.events(revision);
        List<Entry> before = model.entries(revision - 1);
        long lease = before.stream()
                .filter(entry -> entry.key().equals(events.getFirst().key()))
                .mapToLong(Entry::lease)
                .findFirst()
                .orElse(Request.NO_LEASE);
        List<Event> expiry = before.stream()
                .filter(entry -> entry.lease() == lease)
                .map(entry -> new Event(revision, entry.key(), Optional.empty()))
                .toList();
        if (lease == Request.NO_LEASE || !expiry.containsAll(events)) {
            report(UNEXPLAINED_REVISION, events.toString());
        } else if (!events.containsAll(expiry) || events.size() != expiry.size()) {
            report(LEASE_NOT_ATOMIC, events + ", expected " + expiry);
        } else {
            expiries.putIfAbsent(lease, revision);
        }
    }

    private void checkWatch(Watch watch) {
        String name = "watch of '" + watch.prefix() + "' from " + watch.startRevision() + " on " + watch.member();
        long next = watch.startRevision();
        for (Notification notification : watch.notifications()) {
            long upTo = switch (notification) {
                case Events(var _, var events) -> events.getLast().revision();
                case Progress(var revision) -> revision;
                case Cancelled _ -> next - 1;
            };
            List<Event> received = notification instanceof Events(var _, var events) ? events : List.of();
            List<Event> expected = LongStream.rangeClosed(next, upTo)
                    .mapToObj(model::events)
                    .flatMap(List::stream)
                    .filter(event -> event.key().startsWith(watch.prefix()))
                    .toList();
            if (!received.equals(expected)) {
                report(WRONG_EVENTS, name + ": " + notification + ", expected " + expected);
                return;
            }
            if (notification instanceof Progress(var revision) && revision < next - 1) {
                report(WRONG_EVENTS, name + ": " + notification + " would rewind it from revision " + next);
            }
            if (notification instanceof Cancelled(var revision)
                    && (revision <= next || !history.compactions().contains(revision))) {
                report(FALSE_COMPACTION, name + ": " + notification + " while waiting for revision " + next);
            }
            next = Math.max(next, upTo + 1);
        }
    }

    private void checkLeases() {
        history.leaseCalls().stream().collect(groupingBy(LeaseCall::lease)).forEach(this::checkLease);
        history.remainingLeases().forEach(lease -> report(LEASE_NOT_EXPIRED, "lease " + lease));
        model.entries(model.lastRevision()).stream()
                .filter(entry -> entry.lease() != Request.NO_LEASE)
                .forEach(entry -> report(LEASE_NOT_EXPIRED, entry.toString()));
    }

    private void checkLease(long lease, List<LeaseCall> calls) {
        long expiry = expiries.getOrDefault(lease, NEVER);
        long goneNanos = calls.stream()
                .filter(call -> call.kind() == LeaseCall.Kind.GONE)
                .mapToLong(LeaseCall::endNanos)
                .reduce(seenNanos(expiry), Math::min);
        boolean revoked = calls.stream()
                .anyMatch(call -> call.kind() == LeaseCall.Kind.REVOKING && call.startNanos() < goneNanos);
        String gone = ", but lease " + lease + " was gone at " + goneNanos;
        for (LeaseCall call : calls) {
            if (call.kind() != LeaseCall.Kind.RENEWED) {
                continue;
            }
            if (call.startNanos() > goneNanos) {
                report(LEASE_RESURRECTED, call + gone);
            } else if (!revoked && goneNanos < call.startNanos() + TimeUnit.SECONDS.toNanos(call.ttlSeconds())) {
                report(LEASE_EXPIRED_EARLY, call + gone);
            }
        }
        history.log().stream()
                .flatMap(event -> event.entry().stream())
                .filter(entry -> entry.lease() == lease && entry.modRevision() > expiry)
                .forEach(entry -> report(LEASE_RESURRECTED, entry + gone));
        history.operations().stream()
                .filter(operation -> operation.startNanos() > goneNanos && isLinearizable(operation.request()))
                .filter(operation -> operation.outcome() instanceof Response response && response.revision() < expiry)
                .filter(operation -> operation.outcome() instanceof Response response && hasKeys(lease, response))
                .findFirst()
                .ifPresent(operation -> report(LEASE_RESURRECTED, operation + " found its keys" + gone));
    }

    private boolean hasKeys(long lease, Response response) {
        return model.has(response.revision())
                && model.entries(response.revision()).stream().anyMatch(entry -> entry.lease() == lease);
    }

    private void checkHashes() {
        history.hashes().stream()
                .collect(groupingBy(hash -> List.of(hash.revision(), hash.compactRevision())))
                .values()
                .stream()
                .filter(hashes -> hashes.stream().map(Hash::hash).distinct().count() > 1)
                .forEach(hashes -> report(HASH_MISMATCH, hashes.toString()));
    }

    private void report(Violation.Kind kind, String evidence) {
        violations.add(new Violation(kind, evidence));
    }
}
