package io.e3fx.node.tls;

import io.e3fx.files.UserFile;
import io.e3fx.node.tls.TlsSettings.AllowedName;
import io.e3fx.node.tls.TlsSettings.Clients;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.CRLException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies client certificates and, between peers, server certificates. A certificate must be signed by a trusted CA,
 * not be revoked, and be issued for an allowed name.
 */
final class CertificateCheck extends X509ExtendedTrustManager {
    /** The maximum CRL size, enough for a few hundred thousand certificates. */
    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private final X509ExtendedTrustManager delegate;
    private final Optional<X509CRL> crl;
    private final AllowedName allowed;
    private final Consumer<String> onRejected;
    private final boolean verifiesServers;

    private CertificateCheck(
            X509ExtendedTrustManager delegate, Optional<X509CRL> crl, Clients clients, Consumer<String> onRejected) {
        this.delegate = delegate;
        this.crl = crl;
        this.allowed = clients.allowed();
        this.verifiesServers = clients.certificates() != TlsSettings.Certificates.UNVERIFIED;
        this.onRejected = onRejected;
    }

    /** The standard verification of the certificate chain. */
    @FunctionalInterface
    private interface Signatures {
        void check() throws CertificateException;
    }

    /**
     * Adds revocation and name checks to a trust manager.
     *
     * @param onRejected receives the reason when a certificate is rejected
     * @throws IOException with a one-line message for the user if the CRL cannot be read
     */
    static CertificateCheck of(Clients clients, X509ExtendedTrustManager delegate, Consumer<String> onRejected)
            throws IOException {
        Optional<X509CRL> crl = clients.crlFile().isPresent()
                ? Optional.of(readCrl(clients.crlFile().get()))
                : Optional.empty();
        return new CertificateCheck(delegate, crl, clients, onRejected);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyType) throws CertificateException {
        check(chain, () -> delegate.checkClientTrusted(chain, keyType));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyType, Socket socket) throws CertificateException {
        check(chain, () -> delegate.checkClientTrusted(chain, keyType, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String keyType, SSLEngine engine)
            throws CertificateException {
        check(chain, () -> delegate.checkClientTrusted(chain, keyType, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyType) throws CertificateException {
        checkServer(chain, () -> delegate.checkServerTrusted(chain, keyType));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyType, Socket socket) throws CertificateException {
        checkServer(chain, () -> delegate.checkServerTrusted(chain, keyType, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String keyType, SSLEngine engine)
            throws CertificateException {
        checkServer(chain, () -> delegate.checkServerTrusted(chain, keyType, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }

    private void checkServer(X509Certificate[] chain, Signatures signatures) throws CertificateException {
        if (verifiesServers) {
            check(chain, signatures);
        }
    }

    private void check(X509Certificate[] chain, Signatures signatures) throws CertificateException {
        try {
            signatures.check();
            check(chain);
        } catch (CertificateException e) {
            onRejected.accept(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        if (crl.isPresent()) {
            for (X509Certificate certificate : chain) {
                // Match only the serial number, as etcd does: the CRL need not come from the same CA.
                if (crl.get().getRevokedCertificate(certificate.getSerialNumber()) != null) {
                    throw new CertificateException(
                            "certificate serial %x revoked".formatted(certificate.getSerialNumber()));
                }
            }
        }
        boolean isAllowed = switch (allowed) {
            case AllowedName.Any _ -> true;
            case AllowedName.Hostname(var names) -> isIssuedForAny(chain[0], names);
            case AllowedName.CommonName(var names) ->
                CommonName.of(chain[0])
                        .filter(name -> !name.isEmpty())
                        .filter(name -> names.contains(name) || name.equals(String.join(",", names)))
                        .isPresent();
        };
        if (!isAllowed) {
            throw new CertificateException("client certificate authentication failed");
        }
    }

    private static boolean isIssuedForAny(X509Certificate certificate, List<String> names) throws CertificateException {
        for (String name : names) {
            if (!name.isEmpty() && CertificateName.isIssuedFor(certificate, name)) {
                return true;
            }
        }
        return false;
    }

    private static X509CRL readCrl(Path path) throws IOException {
        byte[] bytes = UserFile.read(path, MAX_BYTES);
        try {
            return (X509CRL) CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(bytes));
        } catch (CRLException | CertificateException e) {
            throw new IOException("x509: malformed revocation list (" + path + ")", e);
        }
    }
}
