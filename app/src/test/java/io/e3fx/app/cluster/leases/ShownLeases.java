package io.e3fx.app.cluster.leases;

import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Background;
import io.e3fx.client.lease.Lease;
import java.util.ArrayList;
import java.util.List;

/** The model of the Leases page, with every row on screen, for tests in other packages. */
public final class ShownLeases {

    private final LeaseList list;

    public ShownLeases(ShownCluster cluster, Background background) {
        list = new LeaseList(
                cluster.session().leases().orElseThrow(),
                background,
                key -> key.bytes().text());
        list.follow(cluster);
        list.setShown(
                () -> list.poll().activeProperty().get() ? list.rowsProperty().get() : List.of());
    }

    public void setOnScreen(boolean isOnScreen) {
        list.poll().activeProperty().set(isOnScreen);
    }

    public void setFilter(String text) {
        list.setFilter(text);
    }

    /** Does what the view does twice a second. */
    public void tick() {
        list.load();
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (long id : list.rowsProperty().get()) {
            lines.add("lease " + Long.toHexString(id) + " "
                    + list.lease(id).map(ShownLeases::text).orElse("loading"));
        }
        list.failure().ifPresent(failure -> lines.add("leases failed: " + failure));
        if (list.isSearching() || list.poll().valueProperty().get().isEmpty()) {
            lines.add("leases loading");
        }
        return lines;
    }

    private static String text(Lease lease) {
        return lease.grantedTtl().toSeconds() + " s "
                + lease.keys().stream().map(key -> key.bytes().text()).sorted().toList();
    }
}
