package io.e3fx.app.console;

import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.session.requests.RequestRing;
import io.e3fx.client.transport.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/** The most recent requests, which the user can filter and pause. Confined to the FX thread. */
public final class RequestsViewModel {

    private final Function<Endpoint, String> memberName;
    private final RequestRing ring = new RequestRing();
    private final StringProperty filter = new SimpleStringProperty("");
    private final BooleanProperty showsPolls = new SimpleBooleanProperty(false);
    private final BooleanProperty paused = new SimpleBooleanProperty(false);
    private final BooleanProperty visible = new SimpleBooleanProperty(false);
    private final ReadOnlyObjectWrapper<List<LoggedRequest>> shown = new ReadOnlyObjectWrapper<>(List.of());

    /**
     * Creates an empty log.
     *
     * @param memberName maps an endpoint to its member's name
     */
    public RequestsViewModel(Function<Endpoint, String> memberName) {
        this.memberName = memberName;
        filter.subscribe(_ -> show());
        showsPolls.subscribe(_ -> show());
        paused.subscribe(_ -> show());
        visible.subscribe(_ -> show());
    }

    /** The requests that pass the filter, newest first. */
    public ReadOnlyObjectProperty<List<LoggedRequest>> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    /** The text to match in a request's method, path, body, status, problem or member. */
    public StringProperty filterProperty() {
        return filter;
    }

    /** Whether to list the requests that poll the members' status. The app sends many of them per second. */
    public BooleanProperty showsPollsProperty() {
        return showsPolls;
    }

    /** Whether the list is frozen. Requests sent in the meantime appear on resume. */
    public BooleanProperty pausedProperty() {
        return paused;
    }

    /** Whether the pane is visible. Filtering and sorting are skipped while it is not. */
    public BooleanProperty visibleProperty() {
        return visible;
    }

    /** The name of the member that received the request. */
    public String member(LoggedRequest request) {
        return memberName.apply(request.endpoint());
    }

    public void accept(List<LoggedRequest> requests) {
        ring.addAll(requests);
        boolean isVisible =
                showsPolls.get() || requests.stream().anyMatch(r -> r.origin() != LoggedRequest.Origin.POLL);
        if (isVisible) {
            show();
        }
    }

    public void clear() {
        ring.clear();
        shown.set(List.of());
    }

    private void show() {
        if (paused.get() || !visible.get()) {
            return;
        }
        String wanted = filter.get().strip().toLowerCase(Locale.ROOT);
        List<LoggedRequest> matching = showsPolls.get() ? ring.all() : ring.actions();
        if (!wanted.isEmpty()) {
            matching = new ArrayList<>(matching);
            matching.removeIf(request -> !text(request).contains(wanted));
        }
        shown.set(List.copyOf(matching));
    }

    private String text(LoggedRequest request) {
        return String.join(
                        " ",
                        request.request().method().name(),
                        request.request().path(),
                        request.target(),
                        request.request().bodyText().orElse(""),
                        request.result().text(),
                        member(request))
                .toLowerCase(Locale.ROOT);
    }
}
