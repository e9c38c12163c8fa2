package io.e3fx.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoredObjectTest {
    @Test
    void reportsAMalformedMessageOnlyInAKnownField() {
        assertThat(object("v1", "Pod", field(2, field(2, "\0\0"))).hasMalformedField())
                .isTrue();
        assertThat(object("v1", "Pod", field(9, "\0\0")).hasMalformedField()).isFalse();
        assertThat(object("v1", "Pod", field(2, "words")).hasMalformedField()).isFalse();
    }

    @Test
    void tellsRemovedFieldsFromNewerOnes() {
        assertThat(policyKeys(field(3, ""))).containsExactly("apiVersion", "kind");
        assertThat(policyKeys(field(3, field(1, "")) + field(4, "")))
                .containsExactly(new RemovedField(3), 4, "apiVersion", "kind");
    }

    @Test
    void omitsARemovedFlagThatIsFalse() {
        String ephemeralVolume = field(2, "\352\1\2\20\0");
        assertThat(YamlWriter.write(
                        object("v1", "Pod", field(2, field(1, ephemeralVolume))).tree()))
                .endsWith("- ephemeral: {}\n");
    }

    private static List<Object> policyKeys(String body) {
        return List.copyOf(
                object("networking.k8s.io/v1", "NetworkPolicy", body).tree().keySet());
    }

    private static StoredObject object(String apiVersion, String kind, String body) {
        String value = "k8s\0" + field(1, field(1, apiVersion) + field(2, kind)) + field(2, body);
        return StoredObject.of(ByteString.copyFrom(value, StandardCharsets.ISO_8859_1))
                .orElseThrow();
    }

    private static String field(int number, String content) {
        return Character.toString(number << 3 | 2) + Character.toString(content.length()) + content;
    }

    @Test
    void decodesProtobufWithTheBundledDescriptors() {
        String value = "k8s\0\n\r\n\2v1\22\7Service\22\7\n\5\n\3web";
        assertThat(JsonTree.write(StoredObject.of(ByteString.copyFromUtf8(value))
                        .orElseThrow()
                        .tree()))
                .isEqualTo("{\"metadata\":{\"name\":\"web\"},\"apiVersion\":\"v1\",\"kind\":\"Service\"}");
        StoredObject truncated = StoredObject.of(ByteString.copyFromUtf8(value.substring(0, value.length() - 1)))
                .orElseThrow();
        assertThatThrownBy(truncated::tree).isInstanceOf(UndecodableException.class);
    }
}
