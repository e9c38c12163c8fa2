package io.e3fx.app.connect;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ssh.RemoteFiles;
import io.e3fx.app.ssh.Route;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.tls.TlsFiles;
import java.net.URI;
import java.nio.file.Path;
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
        ConnectForm now = new ConnectForm(
                FormText.collect(field -> text(field, typed)),
                ConnectForm.Passwords.NONE,
                access.tls().map(tls -> tls.files().check()).orElse(TlsFiles.Check.ON),
                location(access),
                access.cautions(),
                typed.separator());
        return new Connection(name, group, kind, colour, Optional.of(access.api()), secrets, now);
    }

    private static String text(FormText field, ConnectionSettings access) {
        Optional<TlsFiles> files = access.tls().map(ConnectionSettings.Tls::files);
        return switch (field) {
            case ADDRESSES -> String.join(",", access.addressTexts());
            case SSH -> access.sshHost().map(SshHost::text).orElse("");
            case SSH_KEY -> access.sshHost().map(SshHost::keyFile).orElse("");
            case COMMAND -> access.route().orElse(null) instanceof Route.Command command ? command.line() : "";
            case METRICS -> access.metricsUrl().map(URI::toString).orElse("");
            case USER -> access.credentials().map(Credentials::user).orElse("");
            case CA -> files.flatMap(TlsFiles::trustedCa).map(Path::toString).orElse("");
            case CERTIFICATE ->
                files.flatMap(TlsFiles::certificate).map(Path::toString).orElse("");
            case KEY -> files.flatMap(TlsFiles::key).map(Path::toString).orElse("");
            case SERVER_NAME -> files.flatMap(TlsFiles::serverName).orElse("");
            case MAPPING -> ConnectForm.formatMapping(access.addresses().reachable());
            case START -> access.start().isRoot() ? "" : access.start().toString();
        };
    }

    private static ConnectForm.Location location(ConnectionSettings access) {
        if (!(access.route().orElse(null) instanceof Route.Ssh(var _, RemoteFiles files))) {
            return ConnectForm.Location.LOCAL;
        }
        if (access.tls().isEmpty() || files.paths().isEmpty()) {
            return ConnectForm.Location.LOCAL;
        }
        return files.usesSudo() ? ConnectForm.Location.SUDO : ConnectForm.Location.SSH;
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
