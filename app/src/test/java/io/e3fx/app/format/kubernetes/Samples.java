package io.e3fx.app.format.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.e3fx.client.Bytes;

/** Hand-made protobuf values. */
public final class Samples {

    /** A Secret as an API server with JSON storage writes it. Its password is {@code aHVudGVyMg==}. */
    public static final Bytes JSON_SECRET = Bytes.of("""
            {"kind":"Secret","apiVersion":"v1","metadata":{"name":"db","uid":"u","managedFields":[{"manager":"helm"}]},\
            "data":{"password":"aHVudGVyMg=="}}""");

    private Samples() {}

    /** Builds a message from pairs of field number and value. A value is a string, a number or a message. */
    public static ByteString message(Object... pairs) {
        ByteString message = ByteString.EMPTY;
        for (int i = 0; i < pairs.length; i += 2) {
            UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
            switch (pairs[i + 1]) {
                case String text -> field.addLengthDelimited(ByteString.copyFromUtf8(text));
                case Number number -> field.addVarint(number.longValue());
                default -> field.addLengthDelimited((ByteString) pairs[i + 1]);
            }
            message = message.concat(UnknownFieldSet.newBuilder()
                    .addField((Integer) pairs[i], field.build())
                    .build()
                    .toByteString());
        }
        return message;
    }

    /** Builds a Kubernetes object as it is stored: the magic bytes, then its type and fields. */
    public static Bytes object(String apiVersion, String kind, ByteString fields) {
        return Bytes.of("k8s\0")
                .concat(Bytes.of(
                        message(1, message(1, apiVersion, 2, kind), 2, fields).toByteArray()));
    }

    /**
     * Builds a Secret with a user name and the given password. The password also appears in the {@code kubectl apply}
     * annotation.
     */
    public static Bytes secret(String password) {
        ByteString applied = message(1, "kubectl.kubernetes.io/last-applied-configuration", 2, password);
        return object(
                "v1",
                "Secret",
                message(
                        1, message(1, "db", 12, applied),
                        2, message(1, "password", 2, password),
                        2, message(1, "user", 2, "admin"),
                        3, "Opaque"));
    }
}
