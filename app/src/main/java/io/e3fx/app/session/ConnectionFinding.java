package io.e3fx.app.session;

import io.e3fx.app.ssh.SshFailure;
import io.e3fx.launcher.client.Endpoint;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** What is wrong with a step of a {@link ConnectionCheck}, by what can be done about it. Immutable. */
public sealed interface ConnectionFinding {

    /** The SSH tunnel could not be opened. */
    record Ssh(SshFailure failure) implements ConnectionFinding {}

    /** The SSH host cannot connect to this address, or does not allow forwarding. */
    record NotForwarded(String address) implements ConnectionFinding {}

    /** No address has this name. */
    record UnknownHost(String host) implements ConnectionFinding {}

    /** The host refused the connection: nothing listens there, or a firewall is in the way. */
    record Refused(String address) implements ConnectionFinding {}

    /** Nothing came back in time: a firewall, or the host is down. */
    record Silent(String address) implements ConnectionFinding {}

    /** The server speaks without TLS where TLS was asked for. */
    record PlainServer(String address) implements ConnectionFinding {}

    /** The server wants TLS where none was asked for. */
    record TlsServer(String address) implements ConnectionFinding {}

    /** The certificate has expired, or is not valid yet. */
    record Expired(String issuer, Instant notBefore, Instant notAfter) implements ConnectionFinding {}

    /** The certificate is for other names. */
    record OtherName(String host, List<String> names) implements ConnectionFinding {}

    /** No trusted authority has signed the certificate. */
    record Untrusted(String issuer) implements ConnectionFinding {}

    /** The certificate names no issuer, so Java cannot parse it, even without verification. */
    record EmptyIssuer() implements ConnectionFinding {}

    /** The server wants a certificate of the client, or another one. */
    record ClientCertificate() implements ConnectionFinding {}

    /** TLS failed in another way. */
    record NoTls(String details) implements ConnectionFinding {}

    /** Something answers, but not as etcd does. */
    record NotEtcd(String details) implements ConnectionFinding {}

    /** etcd responds to HTTP/1, but not to gRPC, as behind a proxy without HTTP/2. */
    record NoGrpc(String version) implements ConnectionFinding {}

    /** None of several addresses leads to etcd; what is wrong with each, in their order. */
    record NoAddress(Map<Endpoint, ConnectionFinding> findings) implements ConnectionFinding {}

    /** Members respond without a quorum, so only their own data can be read. */
    record NoQuorum() implements ConnectionFinding {}

    /** The cluster wants a user, or refuses the list of its members. */
    record NeedsUser() implements ConnectionFinding {}

    /** There is no such directory to start at. */
    record NoStart(String start) implements ConnectionFinding {}

    /** The user or the password is wrong, or the user may not read the directory to start at. */
    record WrongUser(String user, String start) implements ConnectionFinding {}

    /** No member answers at what it advertises, though the cluster answered at another address. */
    record MembersElsewhere(List<Elsewhere> members) implements ConnectionFinding {}

    /** Anything else that a request may meet. */
    record Other(Problem problem) implements ConnectionFinding {}

    /**
     * A member that is not reached where it says.
     *
     * @param advertised what it says
     * @param suggested where it may be reached
     */
    record Elsewhere(String name, Endpoint advertised, Endpoint suggested) {}
}
