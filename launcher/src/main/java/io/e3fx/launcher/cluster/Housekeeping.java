package io.e3fx.launcher.cluster;

import io.e3fx.client.transport.Defects;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.launcher.cluster.files.ClusterSecrets;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.NoSuchElementException;

/**
 * The owner's periodic tasks: rotates the members' logs, renews certificates, and restarts members that ran out of disk space. Runs on its
 * own thread until closed.
 */
final class Housekeeping implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration RENEWAL_INTERVAL = Duration.ofHours(1);

    private final OwnedMembers cluster;
    private final DiskSpaceWait waiting = new DiskSpaceWait();
    private final Thread thread = Scheduler.SYSTEM
            .threads("housekeeping")
            .newThread(() -> Defects.supervise(Scheduler.SYSTEM, this::run, _ -> {}));

    private Instant nextRenewal = Instant.now().plus(RENEWAL_INTERVAL);

    Housekeeping(OwnedMembers cluster) {
        this.cluster = cluster;
    }

    void start() {
        thread.start();
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    /** Schedules a restart if the event shows that a member ran out of disk space. */
    void onEvent(ClusterEvent event) {
        if (event instanceof ClusterEvent.WaitingForSpace) {
            return;
        }
        if (waiting.onEvent(event, usableBytes(), System.nanoTime()) && event instanceof ClusterEvent.Died died) {
            cluster.emit(new ClusterEvent.WaitingForSpace(
                    died.member(), cluster.layout().folder()));
        }
    }

    private long usableBytes() {
        return cluster.layout().folder().toFile().getUsableSpace();
    }

    private void run() throws InterruptedException {
        while (true) {
            Thread.sleep(INTERVAL);
            cluster.processes().forEach(NodeProcess::rotateLog);
            renewCertificates(Instant.now());
            waiting.due(usableBytes(), System.nanoTime()).forEach(this::restart);
        }
    }

    private void renewCertificates(Instant now) {
        if (now.isAfter(nextRenewal)) {
            nextRenewal = now.plus(RENEWAL_INTERVAL);
            try {
                new ClusterSecrets(cluster.layout().access()).renew(now);
            } catch (IOException _) {
                // Renewal starts months before the certificates expire, so it is safe to retry in an hour.
            }
        }
    }

    private void restart(String member) {
        try {
            cluster.start(member);
        } catch (ClusterException _) {
            // The restart failed, and the member's status shows why.
        } catch (NoSuchElementException _) {
            // The member was removed just now.
        }
    }
}
