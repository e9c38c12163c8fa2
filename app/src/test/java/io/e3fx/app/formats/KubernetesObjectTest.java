package io.e3fx.app.formats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.e3fx.launcher.client.Bytes;
import org.junit.jupiter.api.Test;

class KubernetesObjectTest {

    /** Fields with numbers from 1 on: texts, numbers, messages; null: no such field. */
    private static ByteString message(Object... fields) {
        UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();
        for (int i = 0; i < fields.length; i++) {
            UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
            switch (fields[i]) {
                case String text -> field.addLengthDelimited(ByteString.copyFromUtf8(text));
                case ByteString part -> field.addLengthDelimited(part);
                case ByteString[] parts -> {
                    for (ByteString part : parts) {
                        field.addLengthDelimited(part);
                    }
                }
                case Integer number -> field.addVarint(number);
                case null, default -> {
                    continue;
                }
            }
            message.mergeField(i + 1, field.build());
        }
        return message.build().toByteString();
    }

    private static Bytes value(String kind, ByteString object) {
        return Bytes.of(ByteString.copyFromUtf8("k8s\0")
                .concat(message(message("v1", kind), object, "", ""))
                .toByteArray());
    }

    @Test
    void kindAndMetadataHaveTheirNamesAndAllElseItsNumbers() {
        ByteString metadata = message(
                "settings",
                "",
                "default",
                null,
                "0b1f6c3e-7d1c-4c53-9a3f-3f0c5d1c8a11",
                null,
                null,
                message(1_700_000_000, 0),
                null,
                null,
                new ByteString[] {message("app", "shop"), message("tier", "back end"), message("on", "")});
        ByteString data = message("motd", "be kind\nand short\n");
        ByteString binary = ByteString.copyFrom(new byte[] {-1, 0, 7});
        String text = KubernetesObject.text(value("ConfigMap", message(metadata, data, binary, 3)))
                .orElseThrow();
        assertThat(text).isEqualTo("""
                        apiVersion: v1
                        kind: ConfigMap
                        metadata:
                          name: settings
                          namespace: default
                          uid: 0b1f6c3e-7d1c-4c53-9a3f-3f0c5d1c8a11
                          creationTimestamp: 2023-11-14T22:13:20Z
                          labels:
                            app: shop
                            tier: "back end"
                            on: ""
                        2:
                          motd: |
                            be kind
                            and short
                        3: !!binary /wAH
                        4: 3
                        """);
    }

    @Test
    void whatIsDamagedIsNone() {
        Bytes value = value("Pod", message(message("a")));
        assertThat(KubernetesObject.text(value.slice(0, value.size() - 5))).isEmpty();
        assertThat(KubernetesObject.text(Bytes.of("k8s\0"))).isPresent();
        assertThat(KubernetesObject.text(Bytes.of("k8s"))).isEmpty();
    }
}
