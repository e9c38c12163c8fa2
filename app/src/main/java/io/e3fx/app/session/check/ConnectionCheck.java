package io.e3fx.app.session.check;

import io.e3fx.app.session.connection.Clients;
import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.TlsProbe;
import io.e3fx.app.ssh.ProcessTunnel;
import io.e3fx.app.ssh.TunnelFailure;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Attempt;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.FailureRank;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.members.AddressSurvey;
import io.e3fx.client.members.AddressSurveyor;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.health.FactsReader;
import io.e3fx.launcher.health.SilentMember;
import io.e3fx.os.SystemError;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks a connection step by step, and reports which step fails and why. Blocks, so it must not run on the FX thread;
 * cancelled by interruption. Single use, by one thread.
 */
public final class ConnectionCheck {

    /** The connect and response timeout, long enough for an intercontinental link. */
    private static final Duration STEP_LIMIT = Duration.ofSeconds(5);

    /**
     * The maximum number of members to probe, which bounds the duration of the check. Clusters normally have fewer
     * voters.
     */
    private static final int MAX_MEMBERS = 9;

    private static final String KEYS = "/v2/keys";
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final ConnectionSettings access;
    private final Optional<String> expectedId;
    private final TlsProbe probe;
    private final Consumer<? super CheckResult> progress;
    private CheckResult result = CheckResult.NOTHING;
    private long startNanos;

    /** The address that is being checked. */
    private Endpoint endpoint;

    /** How long the TCP step took. Each later step may wait as long for a name's silent addresses. */
    private Duration connectTime = Duration.ZERO;

    /**
     * Creates a check that tries the addresses in turn until etcd responds.
     *
     * @param progress notified after each step, on the checking thread
     */
    public ConnectionCheck(ConnectionSettings access, InstantSource clock, Consumer<? super CheckResult> progress) {
        // The ID is compared separately. The steps would take a mismatch for a server that is not etcd.
        this.access = access.forAnyCluster();
        this.expectedId = access.expectedId();
        this.endpoint = access.endpoints().getFirst();
        this.probe = new TlsProbe(access, STEP_LIMIT, clock);
        this.progress = progress;
    }

    /**
     * Runs the steps, stopping at the first failure.
     *
     * @throws InterruptedException if the check was cancelled
     */
    public CheckResult run() throws InterruptedException {
        try (var _ = access.hold()) {
            return openTunnel() ? checkCluster() : result;
        }
    }

    private boolean openTunnel() throws InterruptedException {
        if (access.via().isEmpty()) {
            report(CheckStep.SSH, new CheckResult.Step.Skipped());
            return true;
        }
        begin();
        ProcessTunnel tunnel = access.via().get();
        Optional<TunnelFailure> failure = tunnel.open();
        return failure.isPresent()
                ? failed(CheckStep.SSH, new ConnectionFinding.Ssh(failure.get()))
                : passed(CheckStep.SSH, tunnel.route().name());
    }

    private CheckResult checkCluster() throws InterruptedException {
        CheckResult start = result;
        List<Map.Entry<Endpoint, CheckResult>> failures = new ArrayList<>();
        for (Endpoint next : access.endpoints()) {
            endpoint = next;
            result = start;
            if (checkAddress()) {
                return result;
            }
            failures.add(Map.entry(next, result));
        }
        List<Map.Entry<Endpoint, CheckResult>> ranked = FailureRank.sorted(
                failures, each -> each.getValue().failure().orElseThrow().rank());
        Map<Endpoint, ConnectionFinding> findings = new LinkedHashMap<>();
        ranked.forEach(
                each -> findings.put(each.getKey(), each.getValue().failure().orElseThrow()));
        result = ranked.getFirst().getValue();
        CheckStep last = Collections.max(result.steps().keySet());
        if (findings.size() > 1 && result.steps().get(last) instanceof CheckResult.Step.Failed failed) {
            report(last, new CheckResult.Step.Failed(failed.duration(), new ConnectionFinding.NoAddress(findings)));
        }
        return result;
    }

    /** Returns whether etcd responds at the current address. If it does, also runs the cluster-wide steps. */
    private boolean checkAddress() throws InterruptedException {
        Optional<String> address = resolve();
        if (address.isEmpty() || !connect(address.get()) || !handshake()) {
            return false;
        }
        if (access.credentials().isPresent() && withholdsPassword()) {
            return true;
        }
        try (V2Client client = Clients.v2(List.of(endpoint), access.options().withLimits(limits()))) {
            Optional<String> version = version(client);
            if (version.isPresent() && checkKeys(client, version.get())) {
                checkMembers();
            }
            return version.isPresent();
        }
    }

    /** Ends the check if another cluster has the address, because the remaining steps would send it the password. */
    private boolean withholdsPassword() throws InterruptedException {
        begin();
        Optional<ApiVersion> api = ExpectedCluster.findReplacement(access.expecting(expectedId), endpoint);
        if (api.isEmpty()) {
            return false;
        }
        result = result.with(api.get());
        Stream.of(CheckStep.VERSION, CheckStep.KEYS, CheckStep.AUTH)
                .forEach(step -> report(step, new CheckResult.Step.Skipped()));
        warnOfMembers(new ConnectionFinding.UnexpectedCluster());
        return true;
    }

    /**
     * Returns the connection settings with the address that responded listed first, so that later steps do not wait for
     * unresponsive addresses again.
     */
    private ConnectionSettings responding() {
        return access.preferring(endpoint);
    }

    private Optional<String> resolve() throws InterruptedException {
        if (access.sshHost().isPresent()) {
            report(CheckStep.DNS, new CheckResult.Step.Skipped());
            return Optional.of(endpoint.host());
        }
        begin();
        String host = TlsHandshake.host(endpoint);
        try {
            List<String> addresses =
                    Stream.of(InetAddress.getAllByName(host)).map(Hosts::inUrl).toList();
            passed(CheckStep.DNS, String.join(", ", addresses));
            return Optional.of(addresses.getFirst());
        } catch (UnknownHostException _) {
            failed(CheckStep.DNS, new ConnectionFinding.UnknownHost(host));
            return Optional.empty();
        }
    }

    private boolean connect(String firstAddress) throws InterruptedException {
        begin();
        String authority = firstAddress + ":" + endpoint.port();
        try (Socket socket = probe.handshake().connect(endpoint)) {
            connectTime = elapsed();
            boolean isDirect = probe.handshake().dialer().isEmpty();
            return passed(
                    CheckStep.TCP, isDirect ? Hosts.inUrl(socket.getInetAddress()) + ":" + endpoint.port() : authority);
        } catch (IOException failure) {
            return failed(CheckStep.TCP, connectFinding(authority, failure));
        }
    }

    private ConnectionFinding connectFinding(String authority, IOException failure) {
        if (failure instanceof SocketTimeoutException) {
            return new ConnectionFinding.NoResponse(authority);
        }
        if (failure instanceof ConnectException && access.sshHost().isPresent()) {
            return new ConnectionFinding.NotForwarded(authority);
        }
        if (!SystemError.of(SystemError.Step.CONNECT, failure).equals(Optional.of(SystemError.CONNECTION_REFUSED))) {
            return new ConnectionFinding.NotConnected(
                    authority, SystemError.describe(SystemError.Step.CONNECT, failure));
        }
        return endpoint.hasPort()
                ? new ConnectionFinding.Refused(authority)
                : new ConnectionFinding.DefaultPortRefused(authority);
    }

    private boolean handshake() throws InterruptedException {
        if (!endpoint.isSecure()) {
            report(CheckStep.TLS, new CheckResult.Step.Skipped());
            return true;
        }
        begin();

        return switch (probe.probe(endpoint)) {
            case TlsProbe.Outcome.Trusted trusted -> passed(CheckStep.TLS, trusted.issuer());
            case TlsProbe.Outcome.Failed not ->
                failed(
                        CheckStep.TLS,
                        not.finding() instanceof ConnectionFinding.NoResponse ? notServing() : not.finding());
        };
    }

    /** Diagnoses a timeout after the TCP step has passed. */
    private ConnectionFinding notServing() throws InterruptedException {
        FactsReader reader =
                new FactsReader(access.options(), access.metricsUrl().map(Endpoint::new));
        return new ConnectionFinding.NotServing(SilentMember.at(endpoint, reader));
    }

    /** Reads the version over gRPC first, so that no HTTP request goes to a port that serves only gRPC. */
    private Optional<String> version(V2Client client) throws InterruptedException {
        begin();
        Optional<String> version = grpcVersion();
        try {
            if (version.orElse("").isEmpty()) {
                version = Optional.of(client.version().value().server());
            }
        } catch (EtcdException failure) {
            if (version.isEmpty()) {
                failed(CheckStep.VERSION, versionFinding(failure));
            }
        }
        version.ifPresent(found -> passed(CheckStep.VERSION, ("etcd " + found).strip()));
        return version;
    }

    /**
     * Reads the version over gRPC. If permission is denied, etcd has still responded, so the result is present and holds
     * an empty string. Any other failure gives an empty Optional.
     */
    private Optional<String> grpcVersion() throws InterruptedException {
        try (V3Client client = Clients.v3(List.of(endpoint), access.options().withLimits(limits()))) {
            return Optional.of(client.maintenance().status(endpoint).version());
        } catch (RejectedException e) {
            return e.is(Reason.PERMISSION_DENIED) ? Optional.of("") : Optional.empty();
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }

    private static boolean isTimeout(EtcdException failure) {
        return failure instanceof UnavailableException unavailable
                && unavailable.mostTelling().kind() == Attempt.Kind.TIMED_OUT;
    }

    /**
     * Diagnoses a failed version request. First checks whether the URL is http but the server expects TLS. The failure
     * itself does not show this, because such a server just disconnects or responds with 400.
     */
    private ConnectionFinding versionFinding(EtcdException failure) throws InterruptedException {
        if (!endpoint.isSecure() && speaksTls()) {
            return new ConnectionFinding.TlsServer(endpoint.authority());
        }
        if (isTimeout(failure)) {
            return notServing();
        }
        return failure instanceof UnavailableException || failure.is(Reason.NOT_ETCD)
                ? new ConnectionFinding.NotEtcd(failure.details())
                : new ConnectionFinding.Other(failure);
    }

    private boolean speaksTls() {
        Endpoint secure = Endpoint.parse("https://" + endpoint.host() + ":" + endpoint.port());

        return switch (probe.probe(secure)) {
            case TlsProbe.Outcome.Trusted _ -> true;
            case TlsProbe.Outcome.Failed not ->
                switch (not.finding()) {
                    case ConnectionFinding.BadCertificate _, ConnectionFinding.EmptyIssuer _ -> true;
                    default -> false;
                };
        };
    }

    private boolean checkKeys(V2Client client, String version) throws InterruptedException {
        begin();
        // If neither API is detected, check the API that this etcd version should serve anyway. That check then reports
        // the cause of the failure.
        ApiVersion api = ApiSearch.of(responding()).orElse(version.startsWith("2.") ? ApiVersion.V2 : ApiVersion.V3);
        result = result.with(api);
        return switch (api) {
            case V2 -> checkV2Keys(client);
            case V3 -> checkV3Keys(version);
        };
    }

    private boolean checkV3Keys(String version) throws InterruptedException {
        ConnectionSettings v3 = responding().with(ApiVersion.V3);
        try (ClusterClient client = Clients.open(v3, v3.options().withLimits(limits()))) {
            var _ = client.confirm();
            return reportAccess(ApiVersion.V3, true);
        } catch (RejectedException rejected) {
            return reportAccess(ApiVersion.V3, false);
        } catch (EtcdException failure) {
            return failed(CheckStep.KEYS, v3Finding(failure, version));
        }
    }

    private ConnectionFinding v3Finding(EtcdException failure, String version) {

        // Report NoQuorum only for a connection without credentials. That finding offers to read a member's local data,
        // and a user with credentials could not do so, because logging in requires a quorum.
        if (failure.is(Reason.NO_QUORUM) && access.credentials().isEmpty()) {
            return new ConnectionFinding.NoQuorum();
        }
        boolean isBlocked = failure instanceof UnavailableException unavailable
                && unavailable.mostTelling().certificate().isEmpty()
                && Set.of(Attempt.Kind.BROKEN, Attempt.Kind.NOT_TRUSTED)
                        .contains(unavailable.mostTelling().kind());
        return isBlocked ? new ConnectionFinding.NoGrpc(version) : new ConnectionFinding.Other(failure);
    }

    private ConnectionFinding authFinding() {
        return access.credentials()
                .<ConnectionFinding>map(user -> new ConnectionFinding.WrongUser(
                        user.user(), access.start().toString()))
                .orElseGet(ConnectionFinding.NeedsUser::new);
    }

    /** Reports that the member serves {@code api}, and whether it has admitted the user. */
    private boolean reportAccess(ApiVersion api, boolean isAdmitted) throws InterruptedException {
        passed(CheckStep.KEYS, api.toString());
        begin();
        String user = access.credentials().map(Credentials::user).orElse("");
        return isAdmitted ? passed(CheckStep.AUTH, user) : failed(CheckStep.AUTH, authFinding());
    }

    private ClientLimits limits() {
        return ClientLimits.defaults().withTimeouts(STEP_LIMIT, STEP_LIMIT.plusSeconds(connectTime.toSeconds()));
    }

    /**
     * Checks the v2 key API. Uses HEAD, because a GET would list the start directory, which may hold a million keys.
     */
    private boolean checkV2Keys(V2Client client) throws InterruptedException {
        try {
            String start = access.startRequestPath();
            RawReply reply = client.send(Request.of(Method.HEAD, KEYS + start));
            if (reply.status() == NOT_FOUND && !access.start().isRoot()) {
                reply = client.send(Request.of(Method.HEAD, KEYS + "/"));
                if (reply.status() != NOT_FOUND) {
                    return failed(
                            CheckStep.KEYS,
                            new ConnectionFinding.StartDirectoryMissing(
                                    access.start().toString()));
                }
            }
            boolean isDenied = reply.status() == UNAUTHORIZED || reply.status() == FORBIDDEN;
            if (!isDenied && !reply.isSuccess()) {
                return failed(CheckStep.KEYS, new ConnectionFinding.NotEtcd("HTTP " + reply.status()));
            }
            return reportAccess(ApiVersion.V2, !isDenied);
        } catch (EtcdException failure) {
            return failed(CheckStep.KEYS, new ConnectionFinding.Other(failure));
        }
    }

    private void checkMembers() throws InterruptedException {
        begin();
        ConnectionSettings found = responding().with(result.api().orElse(ApiVersion.V2));
        AddressSurvey survey = survey(found.expecting(expectedId));
        if (survey.isSplit()) {
            warnOfMembers(new ConnectionFinding.DifferentClusters(survey.clusters()));
            return;
        }
        if (ExpectedCluster.isReplaced(found.expecting(expectedId))) {
            warnOfMembers(new ConnectionFinding.UnexpectedCluster());
            return;
        }
        try (ClusterClient client = Clients.open(found, found.options().withLimits(limits()))) {
            List<Member> members =
                    client.members().value().stream().limit(MAX_MEMBERS).toList();
            String respondingId = client.stats().value().id();
            List<ConnectionFinding.UnreachableMember> elsewhere =
                    new AdvertisedUrls(found, client).unreachableMembers(members, respondingId);
            String count = (members.size() - elsewhere.size()) + "/" + members.size();
            // If the user entered the advertised address of every unreachable member, those members are simply down. Do
            // not suggest an address mapping for them.
            if (elsewhere.stream().allMatch(member -> access.endpoints().contains(member.advertised()))) {
                passed(CheckStep.MEMBERS, count);
            } else {
                warnOfMembers(new ConnectionFinding.MembersUnreachable(elsewhere));
            }
        } catch (EtcdException failure) {

            warnOfMembers(
                    failure.is(Reason.PERMISSION_DENIED)
                            ? new ConnectionFinding.NeedsUser()
                            : new ConnectionFinding.Other(failure));
        }
    }

    private AddressSurvey survey(ConnectionSettings found) throws InterruptedException {
        if (found.endpoints().size() < 2) {
            return AddressSurvey.NONE;
        }
        try (ClusterClient client =
                Clients.open(found, found.optionsForAnyCluster().withLimits(AddressSurveyor.LIMITS))) {
            return new AddressSurveyor(client, found.api() == ApiVersion.V3, found.scheduler()).run(found.endpoints());
        }
    }

    private void begin() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("the check was cancelled");
        }
        startNanos = access.scheduler().nanoTime();
    }

    private Duration elapsed() {
        return access.scheduler().since(startNanos);
    }

    private boolean passed(CheckStep step, String detail) {
        report(step, new CheckResult.Step.Passed(elapsed(), detail));
        return true;
    }

    private boolean failed(CheckStep step, ConnectionFinding finding) {
        report(step, new CheckResult.Step.Failed(elapsed(), finding));
        return false;
    }

    private void warnOfMembers(ConnectionFinding finding) {
        report(CheckStep.MEMBERS, new CheckResult.Step.Warned(elapsed(), finding));
    }

    private void report(CheckStep step, CheckResult.Step what) {
        result = result.with(step, what);
        progress.accept(result);
    }
}
