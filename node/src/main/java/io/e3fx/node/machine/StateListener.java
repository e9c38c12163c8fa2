package io.e3fx.node.machine;

import io.e3fx.node.v2.KeyChange;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Response;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Is told of each step of this member's state, on the apply thread: it must neither block nor fail. */
public interface StateListener {
    /** The state has moved on. */
    void changed(Applied applied, Changes changes);

    /**
     * The changes of a step that the state alone does not show.
     *
     * @param v2 the changes of the v2 API's keys, in order
     * @param logins the users of the v3 API who have got a token
     * @param v3 the responses to the v3 requests that were carried out
     */
    record Changes(List<KeyChange.Applied> v2, List<Login> logins, List<V3Response> v3) {
        /**
         * The changes of commands.
         *
         * @param outcomes one for each command, or none when they had been applied before
         */
        public static Changes of(List<? extends Command<?>> commands, List<?> outcomes, List<KeyChange.Applied> v2) {
            List<Login> logins = new ArrayList<>();
            List<V3Response> v3 = new ArrayList<>();
            for (int i = 0; i < outcomes.size(); i++) {
                if (outcomes.get(i) instanceof V3Outcome.Answered<?>(var response)) {
                    v3.add(response);
                }
                if (commands.get(i) instanceof Command.OfV3Auth(V3AuthChange.Login login, var _, var acceptedAt)
                        && outcomes.get(i) instanceof V3Outcome.Answered<?>) {
                    logins.add(new Login(login, acceptedAt));
                }
            }
            return new Changes(v2, logins, v3);
        }
    }

    /** A token that stands for a user since {@code at}. */
    record Login(V3AuthChange.Login command, Instant at) {}

    /** The state was replaced as a whole by another member's snapshot: the events between are not known here. */
    void replaced(Applied applied);
}
