package io.e3fx.app.cluster.model;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.FxMailbox;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A cluster that a run disturbs, and that reports its own state without the app's client. */
interface JudgedCluster extends AutoCloseable {

    enum Condition {
        RUNNING,
        KILLED,
        PAUSED,
        ISOLATED
    }

    record Node(String id, boolean isLearner, Condition condition) {}

    ConnectionSettings connection();

    /** Queues the work of the thread that stands in for the FX thread, which is the test's. */
    FxMailbox mailbox();

    /** Lets time pass, and runs the mailbox meanwhile. */
    void pass(Duration time) throws Exception;

    List<Node> nodes();

    /** Applies a step that acts on one member. */
    void apply(Step.Kind kind, Node node) throws Exception;

    /** Applies any other step. The cluster may reject it. */
    void apply(Step step) throws Exception;

    /** Returns the leader's ID; empty during an election. */
    Optional<String> leader() throws Exception;

    /** Returns a line for each lease, user and role, or one that says why they cannot be read. */
    List<String> data() throws Exception;

    /** How long the views may take to become correct. */
    Duration patience();

    @Override
    void close();
}
