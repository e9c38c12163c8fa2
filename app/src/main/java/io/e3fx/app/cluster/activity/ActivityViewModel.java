package io.e3fx.app.cluster.activity;

import io.e3fx.app.page.Page;
import io.e3fx.app.session.activity.ActivityMeter.Rates;
import io.e3fx.app.session.activity.ClusterActivity;
import io.e3fx.app.session.activity.TopWrites;
import io.e3fx.app.session.members.WatchBudget;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.Bytes;
import io.e3fx.text.Sizes;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/** Starts and stops a measurement, which continues while its page is hidden. Confined to the FX thread. */
final class ActivityViewModel {

    private final Page page;
    private final ClusterActivity activity;
    private final Latest run;
    private final BooleanProperty running = new SimpleBooleanProperty();
    private final ObjectProperty<Rates> rates = new SimpleObjectProperty<>(Rates.NONE);
    private final StringProperty problem = new SimpleStringProperty("");

    ActivityViewModel(Page page, ClusterActivity activity) {
        this.page = page;
        this.activity = activity;
        run = new Latest(page.context().background());
    }

    ReadOnlyBooleanProperty runningProperty() {
        return running;
    }

    /** The latest measured rates. They remain available after the measurement stops. */
    ReadOnlyObjectProperty<Rates> ratesProperty() {
        return rates;
    }

    /** Why the measurement has stopped or could not start; empty if there is no problem. */
    ReadOnlyStringProperty problemProperty() {
        return problem;
    }

    /**
     * Starts measuring the writes below a prefix.
     *
     * @param typed the prefix as the user typed it, optionally quoted; if blank, all keys of the connection are
     *     measured
     */
    void start(String typed) {
        Bytes top = page.session().access().start().prefix();
        Bytes prefix = typed.isBlank() ? top : Bytes.parse(typed.strip());
        if (!prefix.startsWith(top)) {
            stop(page.text("activity.outside", top));
            return;
        }
        // Each run has its own property, so that a late report of the previous run is ignored.
        ObjectProperty<Rates> latest = new SimpleObjectProperty<>(Rates.NONE);
        FxMailbox mailbox = page.context().background().mailbox();
        rates.bind(latest);
        problem.set("");
        running.set(true);
        run.request(
                () -> activity.run(prefix, next -> mailbox.post(() -> latest.set(next))),
                reason -> stop(page.text(
                        "activity.stopped." + reason,
                        Sizes.text(WatchBudget.BYTES_PER_SECOND),
                        TopWrites.WINDOW_SECONDS)),
                failure -> stop(page.text("activity.failed", page.describe(failure))));
    }

    void stop() {
        stop("");
    }

    private void stop(String reason) {
        run.cancel();
        rates.unbind();
        running.set(false);
        problem.set(reason);
    }
}
