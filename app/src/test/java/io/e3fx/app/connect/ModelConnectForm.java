package io.e3fx.app.connect;

import io.e3fx.app.ConnectionScreen;
import io.e3fx.app.connect.ConnectionOracle.Entry;
import io.e3fx.client.Credentials;
import java.util.List;

/** The Connect dialog, as the user of {@link ConnectionModelTest} fills it in. */
record ModelConnectForm(ConnectionScreen dialog, List<ModelSite> sites, ConnectionOracle oracle) {

    Entry entry() {
        String addresses = dialog.text("#address");
        return new Entry(
                dialog.text("#connection-name"),
                addresses,
                ModelSite.addressedBy(addresses, sites),
                dialog.text("#connect-user"),
                dialog.isTicked("#connect-READ_ONLY"));
    }

    void setName(String name) {
        dialog.enter("#connection-name", name);
    }

    /** Changes only the address. A password that the app has filled in does not thereby count as entered for it. */
    void setSite(ModelSite site) {
        dialog.enter("#address", site.cluster.url());
    }

    void addMemberAddress() {
        var members = entry().site().cluster.endpoints();
        dialog.enter("#address", members.getFirst() + "," + members.getLast());
    }

    /** Enters the user, who may be empty, and removes the password. */
    void setUser(String user) {
        dialog.enter("#connect-user", user);
        dialog.enter("#connect-password", "");
    }

    void typePassword() {
        Entry entry = entry();
        if (!entry.user().isEmpty()) {
            Credentials login = entry.site().login(entry.user());
            oracle.enter(login, entry.site());
            dialog.enter("#connect-password", login.password());
        }
    }

    void setReadOnly(boolean isReadOnly) {
        dialog.tick("#connect-READ_ONLY", isReadOnly);
    }

    void useKeychain(boolean uses) {
        dialog.tick("#connection-keychain", uses);
    }

    @Override
    public String toString() {
        return "%s, password=%s, keychain=%s"
                .formatted(entry(), dialog.text("#connect-password"), dialog.isTicked("#connection-keychain"));
    }
}
