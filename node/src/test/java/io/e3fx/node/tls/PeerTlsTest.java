package io.e3fx.node.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509ExtendedKeyManager;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerTlsTest {
    @ParameterizedTest
    @CsvSource({"client.pem, client", "missing.pem, ec"})
    void outgoingConnectionsPresentTheClientCertificateIfItIsUsable(String file, String presented) throws Exception {
        Path key = TestTls.file("client.key");
        var settings = new TlsSettings(
                TestTls.file("ec.pem"),
                TestTls.file("ec.key"),
                TestTls.signed(),
                List.of(),
                TlsSettings.Versions.BOTH,
                Optional.of(new TlsSettings.KeyPair(key.resolveSibling(file), key)));

        X509ExtendedKeyManager keys = PeerTls.open(settings).credentials().keyManager();

        assertThat(CommonName.of(keys.getCertificateChain(keys.chooseClientAlias(new String[] {"EC"}, null, null))[0]))
                .contains(presented);
        assertThat(CommonName.of(keys.getCertificateChain(keys.chooseServerAlias("EC", null, null))[0]))
                .contains("ec");
    }
}
