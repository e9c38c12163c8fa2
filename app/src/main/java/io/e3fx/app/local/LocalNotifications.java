package io.e3fx.app.local;

import io.e3fx.app.page.PageHost;
import io.e3fx.app.ui.Texts;
import java.util.function.BooleanSupplier;
import javafx.util.Subscription;

/** Notifies the user of local cluster events, whichever page is shown. */
public final class LocalNotifications {

    private LocalNotifications() {}

    /**
     * Starts showing notifications.
     *
     * @param isWelcome whether the welcome page already shows the cluster's failure; if so, no warning is shown
     */
    public static Subscription install(LocalViewModel local, PageHost host, BooleanSupplier isWelcome, Texts texts) {
        return Subscription.combine(
                local.failureProperty()
                        .subscribe(failure -> failure.filter(_ -> !isWelcome.getAsBoolean())
                                .ifPresent(now -> host.warn(now.message()))),
                local.originProperty().subscribe(origin -> {
                    if (origin == ClusterControl.Origin.FOUND) {
                        host.toastWithAction(texts.get("local.found"), texts.get("local.stop"), local::stop);
                    }
                }));
    }
}
