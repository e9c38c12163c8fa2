package io.e3fx.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class StoredObjectTest {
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
