package io.e3fx.app.connect;

import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.WriteCaution;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Credentials;
import java.util.Optional;

/**
 * A connection as somebody keeps it. Immutable.
 *
 * @param name tells it from others; empty while it is not kept
 * @param group what it is listed with; empty: none
 * @param kind what the cluster is for
 * @param colour marks its line and its tab
 * @param api the keyspace that it opens on; absent: found out each time
 * @param secrets where the passwords come from
 * @param form what it takes to connect
 */
public record Connection(
        String name,
        String group,
        Kind kind,
        Colour colour,
        Optional<ApiVersion> api,
        Secrets secrets,
        ConnectForm form) {

    /** What the cluster is for. */
    public enum Kind {
        OTHER,
        DEVELOPMENT,
        TEST,
        PRODUCTION
    }

    /** A mark. */
    public enum Colour {
        NONE,
        BLUE,
        GREEN,
        YELLOW,
        RED
    }

    /** Where passwords come from. */
    public enum Secrets {
        /** They are asked for each time. */
        ASKED,
        /** The system's keychain has them. */
        KEYCHAIN
    }

    public Connection {
        name = name.strip();
        group = group.strip();
        if (form.cautions().contains(WriteCaution.PRODUCTION)) {
            kind = Kind.PRODUCTION;
        }
    }

    /** One that is not kept. */
    public static Connection of(ConnectForm form) {
        return new Connection("", "", Kind.OTHER, Colour.NONE, Optional.empty(), Secrets.ASKED, form);
    }

    /** The same with what is asked for now, as far as files and words say it. */
    public Connection with(ClusterAccess access) {
        // The v2 view of a connection has lost its separator.
        ClusterAccess typed = access.with(ApiVersion.V3);
        ConnectForm now = new ConnectForm(
                String.join(",", access.addressTexts()),
                access.credentials().map(Credentials::user).orElse(""),
                "",
                access.tls().map(tls -> ConnectForm.Files.of(tls.files())).orElseGet(ConnectForm.Files::none),
                ConnectForm.lines(access.addresses().reachable()),
                typed.start().isRoot() ? "" : typed.start().toString(),
                access.cautions(),
                typed.separator(),
                access.sshHost().map(SshHost::text).orElse(""));
        return new Connection(name, group, kind, colour, Optional.of(access.api()), secrets, now);
    }

    /** With another name. */
    public Connection named(String other) {
        return new Connection(other, group, kind, colour, api, secrets, form);
    }

    /** With another form. */
    public Connection with(ConnectForm other) {
        return new Connection(name, group, kind, colour, api, secrets, other);
    }

    /** As it may be written down. */
    public Connection withoutPasswords() {
        return with(form.with("", ""));
    }
}
