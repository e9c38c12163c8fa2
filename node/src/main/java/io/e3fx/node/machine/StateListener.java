package io.e3fx.node.machine;

import io.e3fx.node.v2.KeyChange;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Response;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Notified of each state change, on the apply thread. Must not block or throw. */
public interface StateListener {
    void changed(Applied applied, Changes changes);

    /**
     * Details of a state change that cannot be derived from the new state.
     *
     * @param v2 the v2 key changes, in order
     * @param logins the v3 logins for which a token was issued
     * @param v3 the responses to successful v3 requests
     */
    record Changes(List<KeyChange.Applied> v2, List<Login> logins, List<V3Response> v3) {
        /**
         * Collects the changes made by commands.
         *
         * @param outcomes one per command; empty if the commands were already applied
         */
        public static Changes of(List<? extends Command<?>> commands, List<?> outcomes, List<KeyChange.Applied> v2) {
            List<Login> logins = new ArrayList<>();
            List<V3Response> v3 = new ArrayList<>();
            for (int i = 0; i < outcomes.size(); i++) {
                if (outcomes.get(i) instanceof V3Outcome.Succeeded<?>(var response)) {
                    v3.add(response);
                }
                if (commands.get(i) instanceof Command.ChangeV3Auth(V3AuthChange.Login login, var _, var acceptedAt)
                        && outcomes.get(i) instanceof V3Outcome.Succeeded<?>) {
                    logins.add(new Login(login, acceptedAt));
                }
            }
            return new Changes(v2, logins, v3);
        }
    }

    /** A token issued to a user at time {@code at}. */
    record Login(V3AuthChange.Login command, Instant at) {}

    /**
     * Called with the initial state at startup, and whenever a snapshot from the leader replaces the state. The
     * individual changes that led to this state are not reported.
     */
    void replaced(Applied applied);
}
