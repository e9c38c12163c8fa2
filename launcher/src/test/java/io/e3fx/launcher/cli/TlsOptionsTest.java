package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsOptionsTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcdctl --endpoints ADDRESS --cacert CA get k",
                "etcdctl --endpoints ADDRESS --cacert CA endpoint status",
                "ctl --endpoints ADDRESS --ca-file CA --debug get k",
                "du --endpoints ADDRESS --cacert CA"
            })
    void addressWithoutSchemeUsesTlsIfTlsFilesAreGiven(String line) throws Exception {
        String address = "127.0.0.1:" + FreePorts.next();
        String[] arguments = line.replace("ADDRESS", address).split(" ", -1);
        arguments[4] = anyCertificate().toString();

        assertThat(CommandRun.of(folder, arguments).err()).contains("https://" + address);
    }

    private Path anyCertificate() throws GeneralSecurityException, IOException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init((KeyStore) null);
        byte[] der = ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()[0].getEncoded();
        return Files.writeString(
                folder.resolve("ca.crt"),
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(Base64.getMimeEncoder().encodeToString(der)));
    }
}
