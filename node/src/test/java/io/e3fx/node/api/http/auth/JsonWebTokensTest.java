package io.e3fx.node.api.http.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.api.http.auth.JsonWebTokens.Claims;
import io.e3fx.node.tls.TestTls;
import io.e3fx.node.tls.TokenSigner;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonWebTokensTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Claims CLAIMS = new Claims("r\"oot", 7);

    @ParameterizedTest
    @CsvSource({"RS256, rsa", "RS512, rsa", "PS384, rsa", "ES256, client", "ES384, ec", "EdDSA, ed25519", "HS256, rsa"})
    void rejectsExpiredOrModifiedToken(String method, String keys) throws Exception {
        JsonWebTokens tokens = tokens(method, keys + ".pem", keys + ".key");
        String token = tokens.issue(CLAIMS, NOW).orElseThrow();
        String[] parts = token.split("\\.", -1);
        String other = encoded("{\"username\":\"root\",\"revision\":7}");

        assertThat(tokens.verify(token, NOW.plusSeconds(59))).contains(CLAIMS);
        assertThat(tokens.verify(token, NOW.plusSeconds(60))).isEmpty();
        assertThat(tokens.verify(parts[0] + "." + other + "." + parts[2], NOW)).isEmpty();
        assertThat(tokens.verify(encoded("{\"alg\":\"none\"}") + "." + other + ".", NOW))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "a.b.c", "simple.12", "!.!.!", "e30.W10.AA", "e30.eyJleHAiOiJ4In0.AA"})
    void malformedTokenIsInvalid(String token) throws Exception {
        assertThat(tokens("ES256", "client.pem", "client.key").verify(token, NOW))
                .isEmpty();
        assertThat(JsonWebTokens.unverifiedClaims(token, NOW)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\"exp\":null", "\"nbf\":null", "\"exp\":99999999999999999999", "\"exp\":1,\"exp\":4000000000"})
    void malformedTimeClaimIsInvalid(String claim) {
        String claims = "\"username\":\"root\",\"revision\":7";

        assertThat(JsonWebTokens.unverifiedClaims("e30." + encoded("{" + claims + "}") + ".AA", NOW))
                .isPresent();
        assertThat(JsonWebTokens.unverifiedClaims("e30." + encoded("{" + claims + "," + claim + "}") + ".AA", NOW))
                .isEmpty();
    }

    @Test
    void publicKeyVerifiesButCannotSign() throws Exception {
        JsonWebTokens verifying = tokens("RS256", "rsa.pem", "");

        assertThat(verifying.issue(CLAIMS, NOW)).isEmpty();
        assertThat(tokens("RS256", "", "rsa.key").issue(CLAIMS, NOW).flatMap(token -> verifying.verify(token, NOW)))
                .contains(CLAIMS);
    }

    @ParameterizedTest
    @CsvSource({"ES256, rsa.pem, ''", "ES256, client.pem, revoked.key", "ES256, '', client.key", "HS256, rsa.pem, ''"})
    void reportsUnsuitableKeys(String method, String publicKey, String privateKey) {
        assertThatThrownBy(() -> tokens(method, publicKey, privateKey)).isInstanceOf(IOException.class);
    }

    private static JsonWebTokens tokens(String method, String publicKey, String privateKey) throws IOException {
        TokenSigner signer = TokenSigner.read(
                method,
                Optional.of(publicKey).filter(name -> !name.isEmpty()).map(TestTls::file),
                Optional.of(privateKey).filter(name -> !name.isEmpty()).map(TestTls::file));
        return new JsonWebTokens(method, signer, Duration.ofMinutes(1));
    }

    private static String encoded(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(UTF_8));
    }
}
