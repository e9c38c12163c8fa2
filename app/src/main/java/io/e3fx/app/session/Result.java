package io.e3fx.app.session;

import io.e3fx.launcher.client.EtcdException;

/** The value that a request returned, or the reason why it failed. Immutable. */
public sealed interface Result<T> {

    record Done<T>(T value) implements Result<T> {}

    record Failed<T>(Problem problem) implements Result<T> {}

    /** A request to the cluster. */
    interface Question<T> {
        /** Sends the request and waits for the response. */
        T ask() throws EtcdException, InterruptedException;
    }

    /** Runs a request and converts a client exception to a failed result. */
    static <T> Result<T> of(Question<T> question) throws InterruptedException {
        try {
            return new Done<>(question.ask());
        } catch (EtcdException failure) {
            return new Failed<>(Problem.of(failure));
        }
    }
}
