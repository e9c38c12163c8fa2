package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.files.ClustersLock;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.OwnerLink;
import io.e3fx.launcher.cluster.owner.OwnerPort;
import io.e3fx.launcher.cluster.process.DetachedProcess;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process that serves the control API of a detached cluster, and exits when the cluster has stopped. It is not the
 * owner: it executes each command as the command line does, so its URL stays valid while owners come and go.
 */
public final class ControlRelay {

    private static final Duration START_DEADLINE = Duration.ofSeconds(15);
    private static final Duration START_PAUSE = Duration.ofMillis(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** How long to outlive the last member if the cluster was not shut down: a test may kill all and start them again. */
    private static final Duration MAX_IDLE = Duration.ofMinutes(5);

    private final KnownCluster cluster;
    private final RunningCluster running;
    private final ClusterFiles files;
    private final NodeRuntime runtime;
    private final MemberAdmins admins;

    /** Held during a command that may take ownership, because only one at a time can. */
    private final ReentrantLock owning = new ReentrantLock(true);

    private ControlRelay(Path folder, NodeRuntime runtime, MemberAdmins admins) {
        this.cluster = new KnownCluster(folder);
        this.running = new RunningCluster(cluster);
        this.files = new ClusterFiles(folder);
        this.runtime = runtime;
        this.admins = admins;
    }

    /**
     * Returns the control API of a running cluster: its owner's if that lasts as long as the cluster, and otherwise a
     * relay's. Starts the relay unless it is running.
     */
    public static OwnerLink findOrStart(KnownCluster cluster) throws ClusterException, InterruptedException {
        ClusterFiles files = new ClusterFiles(cluster.folder());
        Optional<OwnerLink> owner = files.isDetached() ? Optional.empty() : OwnerLink.find(files);
        if (owner.isPresent()) {
            return owner.get();
        }
        // The lock keeps concurrent commands from starting one relay each.
        try (ClustersLock _ = ClustersLock.acquire(files.clustersFolder())) {
            Optional<OwnerLink> relay = OwnerLink.find(files.relayPortFile());
            return relay.isPresent() ? relay.get() : start(files);
        } catch (IOException e) {
            throw new ClusterException(ClusterException.reason(e), e);
        }
    }

    private static OwnerLink start(ClusterFiles files) throws ClusterException, IOException, InterruptedException {
        NodeRuntime runtime = NodeRuntime.find();
        Process process = ChildJvm.processBuilder(command(files.folder(), runtime))
                .directory(runtime.javaHome().toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        process.getOutputStream().close();
        long deadlineNanos = System.nanoTime() + START_DEADLINE.toNanos();
        while (process.isAlive() && System.nanoTime() - deadlineNanos < 0) {
            Optional<OwnerLink> relay = OwnerLink.find(files.relayPortFile());
            if (relay.isPresent()) {
                return relay.get();
            }
            Thread.sleep(START_PAUSE);
        }
        process.destroyForcibly();
        throw new ClusterException("its process did not start; check that " + files.folder() + " is writable");
    }

    private static List<String> command(Path folder, NodeRuntime runtime) {
        List<String> command = new ArrayList<>(DetachedProcess.commandPrefix());
        command.addAll(List.of(
                runtime.java().toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Xms8m",
                "-Xmx128m",
                "-De3fx.node.lib=" + runtime.nodeLib(),
                "-cp",
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .map(entry -> new File(entry).getAbsolutePath())
                        .collect(Collectors.joining(File.pathSeparator))));
        UserCaches.configuredFolder().ifPresent(cache -> command.add("-De3fx.cache=" + cache));
        command.addAll(
                List.of(ControlRelay.class.getName(), folder.toAbsolutePath().toString()));
        return command;
    }

    /** Serves the cluster whose directory is the only argument. */
    public static void main(String[] arguments) throws ClusterException, IOException, InterruptedException {
        try (MemberAdmins admins = new MemberAdmins()) {
            new ControlRelay(Path.of(arguments[0]), NodeRuntime.find(), admins).serve();
        }
    }

    private void serve() throws ClusterException, IOException, InterruptedException {
        try (OwnerPort port = new OwnerPort(files.relayPortFile(), this::execute, this::resolve)) {
            port.open();
            // Connect now, so that the first call is as fast as the others.
            for (MemberLayout member : cluster.readStatus().awake()) {
                var _ = MemberAdmin.of(member, admins).faults();
            }
            long lastRunningNanos = System.nanoTime();
            // The detached marker is briefly missing while a command starts the first member, so look twice.
            for (int misses = 0; misses < 2 && port.isPublished(); ) {
                Thread.sleep(POLL_INTERVAL);
                boolean isRunning = !files.runningProcesses().isEmpty();
                lastRunningNanos = isRunning ? System.nanoTime() : lastRunningNanos;
                boolean mayRestart = System.nanoTime() - lastRunningNanos < MAX_IDLE.toNanos()
                        && (files.isDetached() || owning.isLocked() || OwnerLink.isOwned(files));
                misses = mayRestart || isRunning ? 0 : misses + 1;
            }
        }
    }

    private String resolve(ClusterCommand command, String word) throws ClusterException, InterruptedException {
        ClusterStatus status = cluster.readStatus();
        String name = new MemberRoles(status).resolve(word, MemberRoles.Need.of(command), admins);
        return status.require(name).member().name();
    }

    private String execute(ClusterCommand command) throws ClusterException, InterruptedException {
        if (command instanceof ClusterCommand.Admin admin) {
            // If this process is the owner, it may stop being one at any moment, so the command is not sent to it.
            return owning.isLocked() ? running.executeHere(admin, admins) : running.execute(command, runtime, admins);
        }
        owning.lockInterruptibly();
        try {
            return running.execute(command, runtime, admins);
        } finally {
            owning.unlock();
        }
    }
}
