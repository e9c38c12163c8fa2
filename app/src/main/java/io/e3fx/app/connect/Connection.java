package io.e3fx.app.connect;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ssh.RemoteFiles;
import io.e3fx.app.ssh.Route;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import java.net.URI;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A connection as the user saves it. Immutable.
 *
 * @param name unique among saved connections; empty if unsaved
 * @param group the heading that it is listed under; may be empty
 * @param colour marks its row and its tab
 * @param api the keyspace to open; empty to detect it on each connect
 * @param secrets where the passwords come from
 */
public record Connection(
        String name,
        String group,
        Kind kind,
        Colour colour,
        Optional<ApiVersion> api,
        Secrets secrets,
        ConnectForm form) {

    /** The environment that the cluster belongs to. */
    public enum Kind {
        OTHER,
        DEVELOPMENT,
        TEST,
        PRODUCTION
    }

    public enum Colour {
        NONE,
        BLUE,
        GREEN,
        YELLOW,
        RED
    }

    /** Where passwords come from. */
    public enum Secrets {
        /** The user is prompted on each connect. */
        ASKED,
        /** Passwords are stored in the system keychain. */
        KEYCHAIN
    }

    public Connection {
        name = name.strip();
        group = group.strip();
        if (form.cautions().contains(WriteCaution.PRODUCTION)) {
            kind = Kind.PRODUCTION;
        }
    }

    /** Creates an unsaved connection. */
    public static Connection of(ConnectForm form) {
        return new Connection("", "", Kind.OTHER, Colour.NONE, Optional.empty(), Secrets.ASKED, form);
    }

    /** The cautions of a connection that has these settings. */
    static Set<WriteCaution> cautions(Kind kind, boolean isReadOnly) {
        Set<WriteCaution> cautions = EnumSet.noneOf(WriteCaution.class);
        if (isReadOnly) {
            cautions.add(WriteCaution.READ_ONLY);
        }
        if (kind == Kind.PRODUCTION) {
            cautions.add(WriteCaution.PRODUCTION);
        }
        return Set.copyOf(cautions);
    }

    /** Returns a copy whose form fields are filled in from the given settings. Passwords are left blank. */
    public Connection with(ConnectionSettings access) {
        // Convert the settings to v3, because v2 settings always report a slash instead of the separator that the user
        // entered.
        ConnectionSettings typed = access.with(ApiVersion.V3);
        Route route = access.route().orElse(null);
        ConnectForm.Location location = route instanceof Route.Ssh(var _, RemoteFiles files)
                        && !files.paths().isEmpty()
                ? (files.usesSudo() ? ConnectForm.Location.SUDO : ConnectForm.Location.SSH)
                : ConnectForm.Location.LOCAL;
        ConnectForm now = new ConnectForm(
                String.join(",", access.addressTexts()),
                access.credentials().map(Credentials::user).orElse(""),
                "",
                access.tls()
                        .map(tls -> ConnectForm.Files.of(tls.files(), location))
                        .orElseGet(ConnectForm.Files::none),
                ConnectForm.formatMapping(access.addresses().reachable()),
                typed.start().isRoot() ? "" : typed.start().toString(),
                access.cautions(),
                typed.separator(),
                access.sshHost().map(SshHost::text).orElse(""),
                route instanceof Route.Command command ? command.line() : "",
                access.metricsUrl().map(URI::toString).orElse(""),
                access.sshHost().map(SshHost::keyFile).orElse(""));
        return new Connection(name, group, kind, colour, Optional.of(access.api()), secrets, now);
    }

    public Origin origin() {
        return new Origin(name, form.storageKeys());
    }

    public Connection named(String other) {
        return new Connection(other, group, kind, colour, api, secrets, form);
    }

    public Connection with(ConnectForm other) {
        return new Connection(name, group, kind, colour, api, secrets, other);
    }

    public Connection with(Secrets other) {
        return new Connection(name, group, kind, colour, api, other, form);
    }

    /** Returns a copy that is safe to store. */
    public Connection withoutPasswords() {
        return with(form.withPasswords("", ""));
    }
}
