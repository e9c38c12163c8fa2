package io.e3fx.app.console;

import com.google.protobuf.Message;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.requests.CommandCalls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.http.RawRequest;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.undo.JournalLimits;
import io.e3fx.messages.LeaseRevokeRequest;
import java.util.Optional;

/**
 * Decides whether a request is rejected or needs a confirmation. Applies to etcdctl commands, curl commands and resent
 * requests alike.
 *
 * @param name the name of the etcdctl command, or the URL path for any other request
 * @param summary the text that the confirmation shows for the request, without passwords
 */
record RequestRules(Page page, String name, String summary, RawRequest request, boolean isWrite) {
    RequestRules(Page page, RawRequest request) {
        this(page, request.path(), request.method() + " " + request.path(), request, !request.isRead());
    }

    Optional<String> rejection() {
        boolean isV2MemberChange = name.startsWith("/v2/members") && !request.isRead();
        return Optional.of(page.text("run.clusterPage", name))
                .filter(_ -> isV2MemberChange
                        || name.matches("(/v3/\\w+/)?(member[ /](?!list)|defrag|move-?leader|transfer-leader).*"));
    }

    /** Returns the warning that the user must confirm before the request is sent, if any. Blocks. */
    Optional<String> warning() throws EtcdException, InterruptedException {
        Optional<Message> message = CommandCalls.parse(request);
        Optional<CommandCalls> calls = page.session().commandCalls();
        if (message.isEmpty()) {
            return fixedWarning().map(page::text);
        }
        if (CommandCalls.operations(message.get()).stream().noneMatch(CommandCalls::isBulk)) {
            return Optional.empty();
        }
        return Optional.of(calls.isPresent() ? deletion(calls.get(), message.get()) : page.text("run.uncounted"));
    }

    private Optional<String> fixedWarning() {
        return Optional.ofNullable(
                switch (request.method() + " " + request.target()) {
                    case String line when line.contains(" /v3/kv/compact") -> "run.compacts";
                    case String line when line.contains(" /v3/auth/enable") -> "run.enablesAuth";
                    case String line when line.contains(" /v3/auth/disable") -> "accounts.DISABLE.sentence";
                    case String line when line.matches(".* /v3/auth/.*/(delete|change|revoke).*") -> "run.noUndo";
                    case String line
                    when line.matches(".* /v3/.*/(deleterange|txn|revoke).*|DELETE .*recursive=.*") -> "run.uncounted";
                    default -> null;
                });
    }

    private String deletion(CommandCalls calls, Message message) throws EtcdException, InterruptedException {
        try {
            long count = calls.countDeleted(message);
            ReadBounds undo = JournalLimits.defaults().captureBounds();
            boolean isUndoable = !(message instanceof LeaseRevokeRequest) && count <= undo.maxNodes();
            return page.text(
                    "run.deletes",
                    count,
                    page.text(isUndoable ? "run.undoLimit" : "run.noUndo", undo.maxValueBytes() >> 20));
        } catch (EtcdException failure) {
            if (failure.is(EtcdException.Reason.PERMISSION_DENIED)) {
                return page.text("run.uncounted");
            }
            throw failure;
        }
    }

    void confirm(Optional<String> warning, Runnable run) {
        if (warning.isPresent() && !page.safeguard().productionProperty().get()) {
            page.form(Icon.WARNING, "run.confirm", name.startsWith("/") ? request.method() : name)
                    .destructive()
                    .add(Nodes.paragraph(summary, "dialog-path"))
                    .paragraph(warning.get())
                    .confirm(run);
        } else if (isWrite) {
            page.safeguard()
                    .confirmIfProduction(
                            warning.map(text -> summary + "\n" + text).orElse(summary), run);
        } else {
            run.run();
        }
    }
}
