package io.e3fx.app.cluster.auth;

import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Poll;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Permission;
import java.util.ArrayList;
import java.util.List;

/** The model of the Access page, for tests in other packages. */
public final class ShownAccounts {

    private final Poll<Accounts> poll;

    public ShownAccounts(ShownCluster cluster, Background background) {
        poll = new AccountsPoll(cluster.session().accounts().orElseThrow(), cluster, background).poll();
    }

    public void setOnScreen(boolean isOnScreen) {
        poll.activeProperty().set(isOnScreen);
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        poll.failureProperty().get().ifPresent(failure -> lines.add("accounts failed: " + failure));
        poll.valueProperty().get().ifPresent(accounts -> {
            lines.add("auth " + accounts.isEnabled());
            accounts.users().forEach(user -> lines.add("user " + user.name() + " " + user.roles()));
            accounts.roles()
                    .forEach(role -> lines.add("role " + role.name() + " "
                            + role.permissions().stream()
                                    .map(ShownAccounts::text)
                                    .sorted()
                                    .toList()));
        });
        return lines;
    }

    private static String text(Permission permission) {
        String keys = switch (permission.keys()) {
            case Permission.Keys.Key(var name) -> name.text();
            case Permission.Keys.Prefix(var start) -> start.text() + "*";
            case Permission.Keys.Range(var first, var end) -> first.text() + ".." + end.text();
        };
        return keys + ":" + permission.access().name().replace("_", "");
    }
}
