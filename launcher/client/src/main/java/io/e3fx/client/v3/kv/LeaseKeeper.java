package io.e3fx.client.v3.kv;

import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reconnector;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.LeaseKeepAliveResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a lease alive. A request's timeout can exceed what is left of the TTL, so a renewal without a prompt response
 * is also sent to the next member, and the first response counts. Used by one thread at a time, except for {@link
 * #remaining}.
 */
public final class LeaseKeeper {
    /** The wait for one member is a tenth of the TTL, up to this time. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private record Renewal(LeaseKeepAliveResponse response, long sentNanos) {
        Duration ttl() {
            return Duration.ofSeconds(response.getTTL());
        }
    }

    private enum Mode {
        /** As in etcd's client: any failure is retried, but only for a TTL. A renewal fails over as a read does. */
        WITHIN_TTL,
        /** An outage of any length is waited for. A renewal is a write, so the connection's safeguards apply. */
        UNTIL_GONE
    }

    private final V3Calls calls;
    private final Scheduler clock;
    private final long id;
    private final Mode mode;
    private volatile Optional<Renewal> last = Optional.empty();

    public LeaseKeeper(V3Calls calls, long id) {
        this(calls, id, Mode.WITHIN_TTL);
    }

    private LeaseKeeper(V3Calls calls, long id, Mode mode) {
        this.mode = mode;
        this.calls = calls;
        this.clock = calls.scheduler();
        this.id = id;
    }

    /** Renews a lease until the cluster reports it gone. It can outlast a long outage, because a new leader restarts all TTLs. */
    static void keepUntilGone(V3Calls calls, long id) throws EtcdException, InterruptedException {
        LeaseKeeper keeper = new LeaseKeeper(calls, id, Mode.UNTIL_GONE);
        long ttlSeconds;
        do {
            ttlSeconds = keeper.next().getTTL();
        } while (ttlSeconds > 0);
    }

    /**
     * Renews the lease: at once the first time, and then after a third of its TTL. The response has no positive TTL if
     * the lease has expired or was revoked.
     *
     * @throws EtcdException if the first renewal fails, or none has succeeded for a TTL
     */
    public LeaseKeepAliveResponse next() throws EtcdException, InterruptedException {
        Duration wait = MAX_WAIT;
        if (last.isPresent()) {
            Duration ttl = last.get().ttl();
            Duration untilDue = ttl.dividedBy(3).minus(clock.since(last.get().sentNanos()));
            clock.sleep(untilDue.isPositive() ? untilDue : Duration.ZERO);
            wait = Collections.min(List.of(ttl.dividedBy(10), MAX_WAIT));
        }
        Round round = new Round(wait);
        Renewal renewal = new Reconnector(round::recover).run(round::attempt);
        last = Optional.of(renewal);
        return renewal.response();
    }

    /** The time before which the lease cannot expire. It counts from the sending of the last successful renewal. */
    public Duration remaining() {
        return last.map(renewal -> renewal.ttl().minus(clock.since(renewal.sentNanos())))
                .orElse(Duration.ZERO);
    }

    /** The requests of one renewal. Late ones are not cancelled, because etcd would count them as failed. */
    private final class Round {
        private final BlockingQueue<Retries.Call<Renewal>> results = new LinkedBlockingQueue<>();
        private final Duration wait;
        private int inFlight;

        Round(Duration wait) {
            this.wait = wait;
        }

        Renewal attempt() throws EtcdException, InterruptedException {
            do {
                Endpoint member = calls.rotation().current();
                if (results.isEmpty() && inFlight < calls.rotation().endpoints().size()) {
                    inFlight++;
                    clock.start("lease-renewal", () -> results.add(send()));
                }
                var result = clock.await(wait, nanos -> Optional.ofNullable(results.poll(nanos, TimeUnit.NANOSECONDS)));
                if (result.isPresent()) {
                    inFlight--;
                    return result.get().call();
                }
                calls.rotation().avoid(member);
            } while (last.isEmpty() || remaining().isPositive());
            throw new ClientException(
                    EtcdException.Reason.UNREACHABLE, "no member confirmed a renewal within the lease's TTL");
        }

        private Retries.Call<Renewal> send() {
            long sentNanos = clock.nanoTime();
            try {
                var method = mode == Mode.WITHIN_TTL ? V3Method.KEEP_ALIVE.asRead() : V3Method.KEEP_ALIVE;
                Renewal renewal = new Renewal(V3LeaseAccess.renew(calls, method, id), sentNanos);
                return () -> renewal;
            } catch (EtcdException | InterruptedException | RuntimeException failure) {
                return () -> {
                    throw failure;
                };
            }
        }

        boolean recover(EtcdException failure, Duration pause) throws InterruptedException {
            // A repeated renewal is harmless, so an unknown outcome needs no read.
            boolean retries = switch (mode) {
                case WITHIN_TTL -> remaining().isPositive();
                case UNTIL_GONE ->
                    Reconnector.isRecoverable(failure) || failure.is(EtcdException.Reason.OUTCOME_UNKNOWN);
            };
            if (!retries) {
                return false;
            }
            if (failure instanceof RejectedException rejected) {
                rejected.endpoint().ifPresent(calls.rotation()::avoid);
            }
            clock.sleep(Collections.min(List.of(pause, wait)));
            return true;
        }
    }
}
