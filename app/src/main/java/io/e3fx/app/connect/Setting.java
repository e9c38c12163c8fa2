package io.e3fx.app.connect;

import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.client.transport.CertificateProblem;
import java.util.List;

/** An input of the Connect dialog to which an error or advice can lead. */
enum Setting {
    ADDRESS,
    USER,
    PASSWORD,
    NAME,
    CA,
    CERTIFICATE,
    SERVER_NAME,
    /** The SSH host or the tunnel command, whichever is in use. */
    TUNNEL,
    SSH_KEY,
    START,
    METRICS,
    MAPPING;

    static Setting of(ConnectForm.Field invalid) {
        return switch (invalid) {
            case ADDRESS, BRACKETS, URL_SCHEME, URL_USER, URL_PATH, FORWARDED_ADDRESS, PASTED_SYNTAX, PASTED_OPTION ->
                ADDRESS;
            case USER -> USER;
            case TLS -> CA;
            case SSH, COMMAND, TWO_TUNNELS -> TUNNEL;
            case SSH_KEY -> SSH_KEY;
            case METRICS -> METRICS;
            case MAPPING -> MAPPING;
        };
    }

    /** Returns the settings that may resolve the finding, the most likely one first. */
    static List<Setting> resolving(ConnectionFinding finding) {
        return switch (finding) {
            case ConnectionFinding.Ssh _ -> List.of(TUNNEL);
            case ConnectionFinding.NotForwarded _,
                    ConnectionFinding.UnknownHost _,
                    ConnectionFinding.Refused _,
                    ConnectionFinding.DefaultPortRefused _,
                    ConnectionFinding.NotConnected _,
                    ConnectionFinding.NoResponse _,
                    ConnectionFinding.PlainServer _,
                    ConnectionFinding.TlsServer _,
                    ConnectionFinding.NotEtcd _,
                    ConnectionFinding.NoGrpc _,
                    ConnectionFinding.UnexpectedCluster _,
                    ConnectionFinding.DifferentClusters _ -> List.of(ADDRESS);
            case ConnectionFinding.BadCertificate bad -> resolving(bad.problem());
            case ConnectionFinding.NeedsUser _ -> List.of(USER);
            case ConnectionFinding.WrongUser _ -> List.of(PASSWORD, START);
            case ConnectionFinding.StartDirectoryMissing _ -> List.of(START);
            case ConnectionFinding.NoAddress all ->
                all.findings().values().stream()
                        .flatMap(each -> resolving(each).stream())
                        .distinct()
                        .toList();
            case ConnectionFinding.MembersUnreachable _,
                    ConnectionFinding.NotServing _,
                    ConnectionFinding.EmptyIssuer _,
                    ConnectionFinding.NoTls _,
                    ConnectionFinding.NoQuorum _,
                    ConnectionFinding.Other _ -> List.of();
        };
    }

    private static List<Setting> resolving(CertificateProblem problem) {
        return switch (problem) {
            case CertificateProblem.Untrusted _ -> List.of(CA);
            case CertificateProblem.ClientRejected _ -> List.of(CERTIFICATE);
            case CertificateProblem.WrongName _ -> List.of(SERVER_NAME, ADDRESS);
            case CertificateProblem.NotValid dates ->
                switch (dates.role()) {
                    case CA -> List.of(CA);
                    case CLIENT -> List.of(CERTIFICATE);
                    case SERVER, PEER -> List.of();
                };
        };
    }
}
