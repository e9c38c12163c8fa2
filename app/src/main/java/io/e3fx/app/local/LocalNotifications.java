package io.e3fx.app.local;

import io.e3fx.app.fx.Texts;
import io.e3fx.app.page.PageHost;
import java.util.function.BooleanSupplier;
import javafx.util.Subscription;

/** Says what happens to the local cluster, wherever the user is. */
public final class LocalNotifications {

    private LocalNotifications() {}

    /**
     * Begins to say it.
     *
     * @param isWelcome whether the first page is shown, which says by itself what went wrong
     */
    public static Subscription tell(LocalViewModel local, PageHost host, BooleanSupplier isWelcome, Texts texts) {
        return Subscription.combine(
                local.failureProperty()
                        .subscribe(failure -> failure.filter(_ -> !isWelcome.getAsBoolean())
                                .ifPresent(now -> host.warn(now.sentence()))),
                local.originProperty().subscribe(origin -> {
                    if (origin == ClusterControl.Origin.FOUND) {
                        host.offer(texts.get("local.found"), texts.get("local.stop"), local::stop);
                    }
                }));
    }
}
