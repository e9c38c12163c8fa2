package io.e3fx.node.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.pem.Pem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SelfSignedCertificateTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void certificateMatchesItsHostsAndIsReusedUntilExpiredOrCorrupt(@TempDir Path folder) throws Exception {
        var files = new SelfSignedCertificate(folder.resolve("a", "b"), List.of("localhost", "127.0.0.1", "::1"), 30);

        X509Certificate first = created(files, NOW);

        first.verify(first.getPublicKey());
        assertThat(first.getNotAfter().toInstant()).isEqualTo("2056-01-01T00:00:00Z");
        for (String host : files.hosts()) {
            assertThat(CertificateName.isIssuedFor(first, host)).as(host).isTrue();
        }
        assertThat(created(files, NOW.plusSeconds(1))).isEqualTo(first);
        X509Certificate renewed = created(files, first.getNotAfter().toInstant());
        assertThat(renewed).isNotEqualTo(first);
        Files.writeString(files.key(), "");
        assertThat(created(files, NOW)).isNotEqualTo(renewed);
    }

    private static X509Certificate created(SelfSignedCertificate files, Instant now) throws Exception {
        files.createIfNeeded(now);
        return Pem.certificates(files.certificate()).getFirst();
    }
}
