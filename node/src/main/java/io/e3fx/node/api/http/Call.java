package io.e3fx.node.api.http;

import java.util.Optional;
import java.util.concurrent.Executor;

/** One call of a client, as the method that is called sees it. Thread-safe. */
public interface Call {
    /**
     * The metadata that a client sends beside the messages, such as {@code token}; through the gateway these are the HTTP
     * headers {@code Authorization} (the token) and {@code Grpc-Metadata-NAME}.
     *
     * @param name in small letters
     */
    Optional<String> metadata(String name);

    /**
     * The user in the client's certificate, where that counts ({@code --client-cert-auth}); never through the gateway, as in
     * etcd.
     */
    Optional<String> certifiedUser();

    /** For work that grows with the data. A method is called on a thread that many clients share. */
    Executor pool();

    /** Says that the stream's {@link AnswerStream#next()} has more to tell. On any thread, the apply thread too. */
    void wakeUp();
}
