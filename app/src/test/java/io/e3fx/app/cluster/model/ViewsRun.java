package io.e3fx.app.cluster.model;

import io.e3fx.app.cluster.auth.ShownAccounts;
import io.e3fx.app.cluster.leases.ShownLeases;
import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.cluster.model.JudgedCluster.Condition;
import io.e3fx.app.cluster.model.JudgedCluster.Node;
import io.e3fx.app.cluster.timeline.TimelineViewModel;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.Keyspaces;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.shell.workspace.ClusterViewModel;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.keyspace.run.JournalFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/** Opens a tab on a cluster, applies steps, and compares the members, the leases and the accounts at each check. */
final class ViewsRun implements AutoCloseable {

    private static final Duration TICK = Duration.ofMillis(500);

    /** A view must stay correct for this many ticks, so that a late response cannot undo it unnoticed. */
    private static final int STABLE_TICKS = 4;

    private final JudgedCluster cluster;
    private final ExecutorService executor;
    private final Keyspaces keyspaces;
    private final ClusterViewModel tab;
    private final ShownLeases leases;
    private final ShownAccounts accounts;
    private String filter = "";

    ViewsRun(JudgedCluster cluster, Path folder) {
        this.cluster = cluster;
        ConnectionSettings connection = cluster.connection();
        executor = connection.scheduler().executor("pages");
        Background background = new Background(executor, cluster.mailbox());
        Texts texts = Texts.load();
        PageContext context = new PageContext(
                background,
                texts,
                new FailureMessages(texts),
                connection.environment(),
                new JournalFolder(folder),
                new ChangeLogs(folder, Runnable::run),
                new ValueChoices());
        keyspaces = new Keyspaces(_ -> {}, context.clock());
        tab = new ClusterViewModel(
                keyspaces.opener(connection),
                MemberActions.none(),
                new TimelineViewModel(false, context.clock()),
                context);
        leases = new ShownLeases(tab, background);
        accounts = new ShownAccounts(tab, background);
        tab.session().start();
    }

    /** Returns how the views differ from the cluster at the first check that fails. */
    Optional<String> run(List<Step> steps) throws Exception {
        Optional<String> difference = check();
        for (int i = 0; i < steps.size() && difference.isEmpty(); i++) {
            Step step = steps.get(i);
            if (step.kind() == Step.Kind.CHECK) {
                restoreQuorum(step);
                difference = check();
            } else {
                apply(step);
            }
        }
        return difference;
    }

    private void apply(Step step) throws Exception {
        List<Node> nodes = cluster.nodes();
        Node node = nodes.get(step.first() % nodes.size());
        boolean isRunning = node.condition() == Condition.RUNNING;
        switch (step.kind()) {
            case KILL -> applyIf(node.condition() != Condition.KILLED, step, node);
            case PAUSE, ISOLATE -> applyIf(isRunning, step, node);
            case HEAL -> applyIf(!isRunning, step, node);
            case LEAD -> applyIf(isRunning && !node.isLearner() && hasQuorum(nodes), step, node);
            case PROMOTE -> applyIf(isRunning && node.isLearner() && hasQuorum(nodes), step, node);
            case ADD_LEARNER ->
                applyIf(nodes.size() < 5 && nodes.stream().noneMatch(Node::isLearner) && hasQuorum(nodes), step, node);
            case REMOVE -> {
                List<Node> rest =
                        nodes.stream().filter(other -> !other.equals(node)).toList();
                applyIf(rest.size() > 1 && hasQuorum(nodes) && hasQuorum(rest), step, node);
            }
            case FILTER -> {
                filter = List.of("", "/x", "y").get(step.first() % 3);
                leases.setFilter(filter);
            }
            case LEAVE_PAGES -> show(false, false);
            case HIDE_TAB -> show(false, true);
            case WAIT -> {
                for (int i = 0; i <= step.first() % 12; i++) {
                    tick();
                }
            }
            default -> {
                if (hasQuorum(nodes)) {
                    cluster.apply(step);
                }
            }
        }
        cluster.pass(Duration.ofMillis(step.second() % 3 * 100));
    }

    private void applyIf(boolean isPossible, Step step, Node node) throws Exception {
        if (isPossible) {
            cluster.apply(step.kind(), node);
        }
    }

    private static boolean hasQuorum(List<Node> nodes) {
        List<Node> voters = nodes.stream().filter(node -> !node.isLearner()).toList();
        return 2
                        * voters.stream()
                                .filter(node -> node.condition() == Condition.RUNNING)
                                .count()
                > voters.size();
    }

    /** Heals as few members as possible, so that most checks see some that are missing. */
    private void restoreQuorum(Step step) throws Exception {
        for (int i = step.first(); !hasQuorum(cluster.nodes()); i++) {
            Node node = cluster.nodes().get(i % cluster.nodes().size());
            if (node.condition() != Condition.RUNNING) {
                cluster.apply(Step.Kind.HEAL, node);
            }
        }
    }

    private void show(boolean arePagesShown, boolean isTabHidden) {
        tab.session().setHidden(isTabHidden);
        leases.setOnScreen(arePagesShown);
        accounts.setOnScreen(arePagesShown);
    }

    private void tick() throws Exception {
        leases.tick();
        cluster.pass(TICK);
    }

    private Optional<String> check() throws Exception {
        show(true, false);
        Scheduler clock = cluster.connection().scheduler();
        long startNanos = clock.nanoTime();
        while (true) {
            List<String> expected = expected();
            int correctTicks = 0;
            for (int i = 0; i < STABLE_TICKS; i++) {
                tick();
                correctTicks += shown().equals(expected) ? 1 : 0;
            }
            if (correctTicks == STABLE_TICKS) {
                return Optional.empty();
            }
            if (clock.since(startNanos).compareTo(cluster.patience()) > 0) {
                return Optional.of("shown:    " + shown() + "\nexpected: " + expected);
            }
        }
    }

    private List<String> expected() throws Exception {
        List<String> lines = new ArrayList<>(cluster.data());
        // The filters match no lease's ID, so they match a line only in its keys.
        lines.removeIf(line -> line.startsWith("lease ") && !line.contains(filter));
        lines.add("leader " + cluster.leader().orElse("unknown"));
        for (Node node : cluster.nodes()) {
            String state = switch (node.condition()) {
                case RUNNING -> "connected";
                case ISOLATED -> "isolated";
                case KILLED, PAUSED -> "silent";
            };
            lines.add(memberLine(node.id(), node.isLearner(), state));
        }
        return lines.stream().sorted().toList();
    }

    /** With authentication, an isolated learner answers neither a token's request nor a guest's, so it may seem silent. */
    private String memberLine(String id, boolean isLearner, String state) {
        if (!isLearner) {
            return "voter " + id + " " + state;
        }
        boolean maySeemSilent = state.equals("isolated") && accounts.lines().contains("auth true");
        return "learner " + id + " " + (maySeemSilent ? "silent" : state);
    }

    private List<String> shown() {
        ObservedCluster members = tab.members().clusterProperty().get();
        List<String> lines = new ArrayList<>(leases.lines());
        lines.addAll(accounts.lines());
        lines.add("leader " + members.reportedLeader().map(ObservedMember::id).orElse("none"));
        for (ObservedMember member : members.members()) {
            String state = switch (member.observedState()) {
                case LEADER, FOLLOWER -> "connected";
                case ISOLATED -> "isolated";
                case DOWN, UNREACHABLE, UNSTARTED -> "silent";
                case ROLE_UNKNOWN, LEADERLESS -> member.observedState().name();
            };
            lines.add(memberLine(member.id(), member.isLearner(), state));
        }
        return lines.stream().sorted().toList();
    }

    @Override
    public void close() {
        show(false, true);
        keyspaces.close();
        tab.close();
        executor.shutdownNow();
    }
}
