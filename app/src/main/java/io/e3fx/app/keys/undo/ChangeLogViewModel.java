package io.e3fx.app.keys.undo;

import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeLogId;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.LoggedChange;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.ui.FxMailbox;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/** Adds a page's writes to the log of its connection, and reads that log. Confined to the FX thread. */
final class ChangeLogViewModel {

    private final Page page;
    private final ChangeLogs logs;
    private final FxMailbox mailbox;
    private final ObjectProperty<ChangeLogs.Content> content =
            new SimpleObjectProperty<>(new ChangeLogs.Content(List.of(), Optional.empty()));
    private boolean isShown;

    ChangeLogViewModel(Page page) {
        this.page = page;
        logs = page.context().changeLogs();
        mailbox = page.context().background().mailbox();
    }

    /** Follows the page's gate and the log, until the page closes. */
    void start() {
        page.gate().setLog(this::begin);
        page.scope().add(logs.onChange(changed -> mailbox.post(() -> follow(changed)))::run);
        // A new page is not in its tab yet, and so has no connection.
        mailbox.post(this::read);
        // The first response tells which cluster's log an unsaved connection has.
        page.scope()
                .add(page.cluster()
                        .statusProperty()
                        .map(ConnectionStatus::isConnected)
                        .subscribe((_, _) -> mailbox.post(() -> follow(id()))));
    }

    ObservableValue<ChangeLogs.Content> contentProperty() {
        return content;
    }

    /** A hidden log is read only to find out whether it has any lines. */
    void setShown(boolean isShownNow) {
        isShown = isShownNow;
        if (isShown) {
            read();
        }
    }

    private void follow(ChangeLogId changed) {
        if ((isShown || content.get().changes().isEmpty()) && changed.equals(id())) {
            read();
        }
    }

    private void read() {
        logs.read(id(), found -> mailbox.post(() -> content.set(found)));
    }

    private Consumer<ChangeResult> begin(ChangeKind kind, String subject) {
        KeyspaceSession session = page.session();
        ConnectionSettings access = session.access();
        Instant at = page.context().clock().instant();
        Consumer<LoggedChange> log =
                logs.begin(id(), () -> mailbox.post(() -> page.host().warn(page.text("changeLog.notSaved"))));
        return result ->
                log.accept(LoggedChange.of(at, access, session.etcdClusterId().orElse(""), kind, subject, result));
    }

    private ChangeLogId id() {
        Ownership ownership = page.host().ownership(page.cluster());
        String name = ownership.own().name();
        // The tab of a deleted connection keeps its name, which another connection may get.
        boolean isSaved =
                ownership.saved().stream().anyMatch(saved -> saved.name().equals(name));
        return isSaved
                ? ChangeLogId.ofSaved(name)
                : ChangeLogId.of(page.session().access());
    }
}
