package io.e3fx.client.tls;

import io.e3fx.client.transport.CertificateProblem;
import io.e3fx.client.transport.CertificateProblem.Role;
import io.e3fx.client.transport.Scheduler;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;

/** Leaves every decision to another trust manager, and adds a {@link CertificateProblem} to its rejections. Thread-safe. */
final class ServerTrust extends X509ExtendedTrustManager {

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private static final Pattern WRONG_NAME = Pattern.compile("No subject alternative|No name matching");
    private static final Pattern UNTRUSTED =
            Pattern.compile("path building failed|does not chain|signature check failed");

    private final X509ExtendedTrustManager verifier;
    private final Consumer<List<X509Certificate>> listener;

    /** The listener receives the certificates that a server presents, before they are verified. */
    ServerTrust(X509ExtendedTrustManager verifier, Consumer<List<X509Certificate>> listener) {
        this.verifier = verifier;
        this.listener = listener;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        String host = ((SSLSocket) socket).getHandshakeSession().getPeerHost();
        check(List.of(chain), host, () -> verifier.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(List.of(chain), engine.getPeerHost(), () -> verifier.checkServerTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        verifier.checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        verifier.checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        verifier.checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        verifier.checkClientTrusted(chain, type, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return verifier.getAcceptedIssuers();
    }

    private interface Verification {
        void run() throws CertificateException;
    }

    private void check(List<X509Certificate> presented, String host, Verification verification)
            throws CertificateException {
        listener.accept(presented);
        try {
            verification.run();
        } catch (CertificateException rejection) {
            Optional<CertificateProblem> problem = problem(presented, host, String.valueOf(rejection.getMessage()));
            throw problem.isPresent() ? new CertificateProblem.Failure(problem.get(), rejection) : rejection;
        }
    }

    private Optional<CertificateProblem> problem(List<X509Certificate> presented, String host, String message)
            throws CertificateException {
        CertificateChain chain = CertificateChain.of(presented, List.of(getAcceptedIssuers()));
        if (WRONG_NAME.matcher(message).find()) {
            List<String> names = alternativeNames(presented.getFirst());
            return Optional.of(new CertificateProblem.WrongName(
                    host, names.isEmpty() ? List.of(chain.leaf().subject()) : names));
        }
        // Java may report an expired certificate as a missing path, so the dates come first.
        Optional<CertificateProblem> dates = chain.problem(Role.SERVER, Scheduler.SYSTEM.instant());
        return dates.isEmpty() && UNTRUSTED.matcher(message).find()
                ? Optional.of(new CertificateProblem.Untrusted(chain.leaf().issuer()))
                : dates;
    }

    private static List<String> alternativeNames(X509Certificate certificate) throws CertificateException {
        return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
                .map(name -> CertificateChain.printable(String.valueOf(name.get(1))))
                .toList();
    }
}
