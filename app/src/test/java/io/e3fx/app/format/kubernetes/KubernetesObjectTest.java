package io.e3fx.app.format.kubernetes;

import static io.e3fx.app.format.kubernetes.Samples.message;
import static io.e3fx.app.format.kubernetes.Samples.object;
import static io.e3fx.app.format.kubernetes.Samples.secret;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.DiffTexts;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.keyspace.kubernetes.EncryptedValue;
import io.e3fx.keyspace.kubernetes.KubernetesObject;
import io.e3fx.kubernetes.YamlWriter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesObjectTest {

    @Test
    void unknownFieldsAndKindsAreShownByNumber() {
        ByteString volume = message(1, "v", 2, message(2, message(), 900, "new"));
        assertThat(ByteKind.readable(object("v1", "Pod", message(2, message(1, volume, 3, 7, 901, 0)))))
                .endsWith("""
                        spec:
                          3: 7
                          901: 0
                          volumes:
                          - emptyDir: {}
                            name: v
                            volumeSource:
                              900: new
                        """);
        assertThat(ByteKind.readable(object("new.k8s.io/v9", "New", message(1, message(1, "a"), 2, message(1, 5)))))
                .isEqualTo("2:\n  1: 5\napiVersion: new.k8s.io/v9\nkind: New\nmetadata:\n  name: a\n");
    }

    @Test
    void revealedBinaryDataStaysBase64() {
        Bytes secret = object(
                "v1",
                "Secret",
                message(2, message(1, "key", 2, ByteString.fromHex("ff00")), 2, message(1, "pem", 2, "a\nb\n")));
        assertThat(KubernetesObject.of(secret)
                        .orElseThrow()
                        .yaml(0, new Disclosure(false, true))
                        .orElseThrow())
                .contains("\ndata:\n  key: /wA=\nkind", "stringData:\n  pem: |\n    a\n    b\n");
    }

    @Test
    void cborObjectDecodesToSameTextAsJsonObject() {
        // The last entry is a list: 3, 1.5, true, null and binary data.
        Bytes cbor = Bytes.of(HexFormat.of()
                .parseHex("d9d9f7a4446b696e6441574a61706956657273696f6e427631486d65746164617461a1437569644175"
                        + "41788503f93e00f5f6d642ff00"));
        Bytes json = Bytes.of("""
                {"kind":"W","apiVersion":"v1","metadata":{"uid":"u"},"x":[3,1.5,true,null,"/wA="]}""");
        assertThat(ByteKind.of(cbor)).isEqualTo(ByteKind.KUBERNETES);
        assertThat(ByteKind.readable(cbor)).isEqualTo(ByteKind.readable(json));
        for (int i = 1; i < cbor.size(); i++) {
            assertThat(KubernetesObject.of(cbor.slice(0, i))).isEmpty();
            byte[] mutated = cbor.toArray();
            for (int b = 0; b < 256; b++) {
                mutated[i] = (byte) b;
                assertThat(ByteKind.readable(Bytes.of(mutated))).isNotEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "coordination.k8s.io/v1beta1, LeaseCandidate, leaseName",
        "networking.k8s.io/v1beta1, ServiceCIDR, cidrs",
        "networking.k8s.io/v1beta9, ServiceCIDR, cidrs",
        "networking.k8s.io/v1alpha9, ServiceCIDR, 1"
    })
    void showsFieldNamesForBetaApiVersions(String apiVersion, String kind, String field) {
        assertThat(ByteKind.readable(object(apiVersion, kind, message(2, message(1, "a")))))
                .contains("\n  " + field + ":");
    }

    @Test
    void showsApiGroupFieldUnderItsJsonName() {
        assertThat(ByteKind.readable(object(
                        "networking.k8s.io/v1", "IngressClass", message(2, message(2, message(1, "a"))))))
                .contains("apiGroup: a");
    }

    @Test
    void omitsObsoleteFieldOnlyIfItIsEmpty() {
        assertThat(ByteKind.readable(object("v1", "ConfigMap", message(1, message(15, "", 16, "a", 900, "")))))
                .endsWith("metadata:\n  16: a\n  900: \"\"\n");
    }

    @Test
    void showsStorageClassNameEvenIfEmpty() {
        assertThat(ByteKind.readable(object("v1", "PersistentVolumeClaim", message(2, message(3, "", 5, "")))))
                .endsWith("spec:\n  storageClassName: \"\"\n");
    }

    @Test
    void quotesStringsAndSortsKeysLikeKubectl() {
        List<String> strings =
                List.of("on", "0755", "1e3", "1:30", "1.2.3", "250m", "*", "a: b", "--v", "a\tb", "a \nb");
        assertThat(YamlWriter.write(Map.of("k10", strings, "k9", List.of(), "K", "~")))
                .isEqualTo("""
                K: "~"
                k9: []
                k10:
                - "on"
                - "0755"
                - "1e3"
                - "1:30"
                - 1.2.3
                - 250m
                - '*'
                - 'a: b'
                - --v
                - "a\\tb"
                - "a \\nb"
                """);
    }

    @Test
    void masksSecretInEveryEncodingUntilRevealed() {
        Bytes secret = secret("hunter2");
        Bytes truncated = secret.slice(0, secret.size() - 3);
        Bytes newer = object("v1", "Secret", message(90, "hunter2"));
        for (Bytes value : List.of(secret, truncated, newer, Samples.JSON_SECRET)) {
            assertThat(ByteKind.readable(value)).contains("***").doesNotContain("hunter2", "aHVudGVyMg");
            assertThat(TreeEntry.valuePreview(value)).isEqualTo("Secret (v1)");
        }
        assertThat(KubernetesObject.of(secret)
                        .orElseThrow()
                        .yaml(0, new Disclosure(false, true))
                        .orElseThrow())
                .contains("stringData:\n  password: hunter2", "configuration: hunter2");
    }

    @Test
    void diffShowsWhichMaskedValueChanged() {
        DiffTexts diff = DiffTexts.of(secret("hunter2"), secret("hunter3"), Disclosure.NONE);

        assertThat(diff.before())
                .contains("password: '*** (before)'", "user: '***'")
                .doesNotContain("hunter");
        assertThat(diff.after())
                .contains("password: '*** (after)'", "user: '***'")
                .doesNotContain("hunter");
    }

    @Test
    void diffShowsManagedFieldsIfNothingElseChanged() {
        Bytes other = Bytes.of(Samples.JSON_SECRET.text().replace("helm", "flux"));

        assertThat(DiffTexts.of(Samples.JSON_SECRET, other, Disclosure.NONE).after())
                .contains("manager: flux")
                .doesNotContain("aHVudGVyMg");
    }

    @Test
    void labelsEncryptedValue() {
        Bytes value = Bytes.of("k8s:enc:kms:v2:vault:").concat(Bytes.of(new byte[] {-1, ':'}));

        assertThat(EncryptedValue.of(value)).contains(new EncryptedValue("kms", "v2", "vault"));
        assertThat(TreeEntry.valuePreview(value)).isEqualTo("k8s:enc:kms:v2:vault");
    }

    @Test
    void decodesNonKubernetesProtobufWithoutSchema() {
        Bytes value = Bytes.of(message(1, "a", 2, message(1, 5), 3, 1, 3, 2, 4, ByteString.fromHex("ff00"))
                .toByteArray());

        assertThat(ByteKind.readable(value)).isEqualTo("1: a\n2:\n  1: 5\n3:\n- 1\n- 2\n4: !!binary '/wA='\n");
    }

    @Test
    void classifiesPlainTextAndManifestsAsText() {
        assertThat(List.of("", "hi", "\n\n0123456789", "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{}}"))
                .allMatch(text -> ByteKind.of(Bytes.of(text)) == ByteKind.TEXT);
    }

    @Test
    void limitsDecodingOfDeeplyNestedOrOversizedObjects() {
        ByteString unknown = message(1, 1);
        ByteString schema = message(1, "id");
        for (int i = 0; i < 3_000; i++) {
            unknown = message(1, unknown);
            schema = message(28, schema);
        }
        assertThat(ByteKind.readable(Bytes.of(unknown.toByteArray()))).contains("!!binary");
        Bytes recursive = object(
                "apiextensions.k8s.io/v1",
                "CustomResourceDefinition",
                message(2, message(7, message(4, message(1, schema)))));
        Bytes wide = object("v1", "Pod", ByteString.copyFromUtf8("x\1".repeat(400_000)));
        Bytes overlong = object("v1", "Pod", ByteString.fromHex("0affffffff07"));
        for (Bytes value : List.of(recursive, wide, overlong)) {
            assertThat(KubernetesObject.of(value).orElseThrow().yaml(0, Disclosure.NONE))
                    .isEmpty();
        }
        assertThat(ByteKind.of(Bytes.of("{\"apiVersion\":\"v1\",\"uid\":\"\",\"a\":" + "[".repeat(100_000))))
                .isEqualTo(ByteKind.TEXT);
    }
}
