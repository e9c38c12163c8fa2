package io.e3fx.client.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Follows the renewal of TLS files in place. While they are missing or do not match, as in the middle of a renewal, the
 * previous ones stay in use. Thread-safe.
 */
final class RenewedFiles {

    /**
     * One version of the files. Each has its own context, because a resumed session would keep the old certificate.
     *
     * @param own the client certificate followed by its chain, or empty
     */
    record Parsed(
            List<KeyManager> keys, X509ExtendedTrustManager verifier, List<X509Certificate> own, SSLContext context) {}

    private final TlsFiles files;
    private final String password;
    private final Map<Path, byte[]> contents = new HashMap<>();
    private volatile Parsed parsed;

    RenewedFiles(TlsFiles files, String password) throws IOException {
        this.files = files;
        this.password = password;
        this.parsed = parse();
    }

    /** Returns the version that was read last. Does not block. */
    Parsed last() {
        return parsed;
    }

    /** Reads the files, and parses them if they have changed. */
    synchronized Parsed read() {
        try {
            if (updateContents()) {
                parsed = parse();
            }
        } catch (IOException _) {
            // The next connection reads them again.
        }
        return parsed;
    }

    private boolean updateContents() throws IOException {
        Map<Path, byte[]> changed = new HashMap<>();
        for (Map.Entry<Path, byte[]> known : contents.entrySet()) {
            byte[] now = canReadAgain(known.getKey()) ? files.source().read(known.getKey()) : known.getValue();
            if (!Arrays.equals(now, known.getValue())) {
                changed.put(known.getKey(), now);
            }
        }
        contents.putAll(changed);
        return !changed.isEmpty();
    }

    /** A second read of a pipe could block. */
    private boolean canReadAgain(Path file) {
        return !files.source().equals(TlsFiles.Source.LOCAL) || Files.isRegularFile(file);
    }

    private Parsed parse() throws IOException {
        return new TlsFiles(
                        files.trustedCa(),
                        files.certificate(),
                        files.key(),
                        files.check(),
                        files.serverName(),
                        this::content)
                .parse(password);
    }

    private byte[] content(Path file) throws IOException {
        byte[] content = contents.get(file);
        if (content == null) {
            content = files.source().read(file);
            contents.put(file, content);
        }
        return content;
    }
}
