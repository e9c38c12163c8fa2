package io.e3fx.app.session.connection;

import io.e3fx.app.ssh.TunnelFailure;
import io.e3fx.client.EtcdException;
import io.e3fx.client.FailureRank;
import io.e3fx.client.members.AddressSurvey;
import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.health.SilentMember;
import java.util.List;
import java.util.Map;

/** A problem found by a {@code ConnectionCheck}, classified by its remedy. Immutable. */
public sealed interface ConnectionFinding {

    /** Returns how much this finding tells, compared with those at other addresses. */
    default FailureRank rank() {
        return switch (this) {
            case NeedsUser _, WrongUser _, StartDirectoryMissing _ -> FailureRank.REJECTED;
            case NoQuorum _ -> FailureRank.NO_QUORUM;
            case DifferentClusters _, UnexpectedCluster _ -> FailureRank.OTHER_CLUSTER;
            case BadCertificate _, EmptyIssuer _ -> FailureRank.CERTIFICATE;
            case PlainServer _, TlsServer _, NotEtcd _, NoGrpc _ -> FailureRank.PROTOCOL;
            case NotServing _ -> FailureRank.SERVER_ERROR;
            case NoTls _ -> FailureRank.HANDSHAKE;
            case Ssh _, DefaultPortRefused _ -> FailureRank.LOCAL_SETTING;
            case NotForwarded _, UnknownHost _, Refused _, NotConnected _, NoResponse _, MembersUnreachable _ ->
                FailureRank.NO_RESPONSE;
            case NoAddress all -> all.findings().values().iterator().next().rank();
            case Other(EtcdException failure) -> FailureRank.of(failure);
        };
    }

    /** The SSH tunnel could not be opened. */
    record Ssh(TunnelFailure failure) implements ConnectionFinding {}

    /** The SSH host cannot connect to this address, or does not allow forwarding. */
    record NotForwarded(String address) implements ConnectionFinding {}

    /** The host name does not resolve. */
    record UnknownHost(String host) implements ConnectionFinding {}

    /** The host refused the connection: nothing listens there, or a firewall is in the way. */
    record Refused(String address) implements ConnectionFinding {}

    /** The URL has no port, and its scheme's default port refused the connection. */
    record DefaultPortRefused(String address) implements ConnectionFinding {}

    /** The connection failed for another reason, such as a missing route. */
    record NotConnected(String address, String reason) implements ConnectionFinding {}

    /** No response arrived in time: the host is down or behind a firewall. */
    record NoResponse(String address) implements ConnectionFinding {}

    /** The address accepts connections, but serves none. */
    record NotServing(SilentMember member) implements ConnectionFinding {}

    /** The URL is https, but the server does not use TLS. */
    record PlainServer(String address) implements ConnectionFinding {}

    /** The URL is http, but the server requires TLS. */
    record TlsServer(String address) implements ConnectionFinding {}

    /** The client or the server has rejected the other's certificate. */
    record BadCertificate(CertificateProblem problem) implements ConnectionFinding {}

    /** The certificate names no issuer, so Java cannot parse it, even without verification. */
    record EmptyIssuer() implements ConnectionFinding {}

    /** TLS failed for a reason that no other finding covers. */
    record NoTls(String details) implements ConnectionFinding {}

    /** The server responds, but is not etcd. */
    record NotEtcd(String details) implements ConnectionFinding {}

    /** etcd responds to HTTP/1 but not to gRPC. This happens, for example, behind a proxy without HTTP/2. */
    record NoGrpc(String version) implements ConnectionFinding {}

    /** Several addresses were tried and all failed. Holds the finding for each address, most telling first. */
    record NoAddress(Map<Endpoint, ConnectionFinding> findings) implements ConnectionFinding {}

    /** The members respond but have no quorum, so only each member's local data can be read. */
    record NoQuorum() implements ConnectionFinding {}

    /** The cluster requires a login, or denies access to its member list. */
    record NeedsUser() implements ConnectionFinding {}

    /** The start directory does not exist. */
    record StartDirectoryMissing(String start) implements ConnectionFinding {}

    /** The credentials are wrong, or the user may not read the start directory. */
    record WrongUser(String user, String start) implements ConnectionFinding {}

    /** The cluster responds, but these members are unreachable at their advertised URLs. */
    record MembersUnreachable(List<UnreachableMember> members) implements ConnectionFinding {}

    /** The entered addresses lead to these different clusters. */
    record DifferentClusters(List<AddressSurvey.Cluster> clusters) implements ConnectionFinding {}

    /** The cluster that responds is not the one that the saved connection has opened before. */
    record UnexpectedCluster() implements ConnectionFinding {}

    /** Any other request failure. */
    record Other(EtcdException failure) implements ConnectionFinding {}

    /**
     * A member that is unreachable at its advertised URL.
     *
     * @param suggested an address at which it may be reachable
     */
    record UnreachableMember(String name, Endpoint advertised, Endpoint suggested) {}
}
