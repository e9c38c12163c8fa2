package io.e3fx.app.console;

import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.launcher.cli.etcdctl.v3.EmbeddedCommand;
import java.util.List;
import java.util.Optional;

/** What the text in the Run command dialog would do. Immutable. */
sealed interface RunPlan {

    /** Text that cannot be sent. */
    record Rejected(String reason) implements RunPlan {}

    /** Several puts, which go to the import's preview. */
    record Import(String script) implements RunPlan {}

    /** A command that sends nothing and only prints. */
    record Help(String text) implements RunPlan {}

    /**
     * A request that can be sent.
     *
     * @param request the request; of an etcdctl command, the one that decides its effect
     * @param command the etcdctl command; absent for a curl command, a resent request and a {@link V2MemberList}
     * @param name the etcdctl command's name, or the HTTP method
     * @param summary what a confirmation shows, without passwords
     * @param elsewhere says that the command's wrapper is ignored; present if it has one
     */
    record Ready(
            ApiRequest request,
            Optional<EmbeddedCommand> command,
            String name,
            String summary,
            Optional<String> elsewhere,
            List<String> notes,
            boolean hasPassword)
            implements RunPlan {

        RequestEffect effect() {
            return RequestEffect.of(request);
        }

        boolean isV2MemberList() {
            return command.isEmpty() && name.equals(V2MemberList.NAME);
        }

        /** Whether the user can stop it. A stopped write would have an unknown outcome, and could not be undone. */
        boolean isStoppable() {
            return effect() == RequestEffect.READ || name.equals("lease keep-alive");
        }
    }
}
