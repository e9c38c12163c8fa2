package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.RequestParameters;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.V2Condition;
import io.e3fx.node.v2.V2ErrorCode;
import io.e3fx.text.GoFormat;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The parameters of a v2 key request. Every parameter is validated, even if the HTTP method does not use it. They are
 * checked in the same order as in etcd, and the first error fails the request (recorded case check-order). Immutable.
 */
final class KeyParameters {
    private final long prevIndex;
    private final long waitIndex;
    private final boolean recursive;
    private final boolean wait;
    private final boolean dir;
    private final boolean quorum;
    private final boolean stream;
    private final Optional<Bytes> prevValue;
    private final boolean noValueOnSuccess;
    private final OptionalLong ttlSeconds;
    private final Optional<Boolean> prevExist;
    private final boolean refresh;
    private final Bytes value;

    /**
     * Parses and validates the parameters.
     *
     * @throws MalformedRequestException for the first error
     */
    static KeyParameters parse(byte[] body, byte[] query, String method) throws MalformedRequestException {
        RequestParameters form;
        try {
            form = RequestParameters.parse(body, query);
        } catch (RequestParameters.MalformedException e) {
            throw new MalformedRequestException(V2ErrorCode.INVALID_FORM, e.problem());
        }
        return new KeyParameters(form, method);
    }

    private KeyParameters(RequestParameters form, String method) throws MalformedRequestException {
        prevIndex = index(form, "prevIndex");
        waitIndex = index(form, "waitIndex");
        recursive = flag(form, "recursive");
        flag(form, "sorted"); // The value is only validated, because listings are always sorted.
        wait = flag(form, "wait");
        dir = flag(form, "dir");
        quorum = flag(form, "quorum");
        stream = flag(form, "stream");
        if (wait && !method.equals("GET")) {
            throw invalidField("\"wait\" can only be used with GET requests");
        }
        prevValue = first(form, "prevValue");
        if (prevValue.isPresent() && prevValue.get().isEmpty()) {
            throw new MalformedRequestException(V2ErrorCode.PREV_VALUE_REQUIRED, "\"prevValue\" cannot be empty");
        }
        noValueOnSuccess = flag(form, "noValueOnSuccess");
        ttlSeconds = ttl(form);
        prevExist = optionalFlag(form, "prevExist", "invalid value for prevExist");
        refresh = optionalFlag(form, "refresh", "invalid value for refresh").orElse(false);
        value = first(form, "value").orElse(Bytes.EMPTY);
        if (refresh) {
            checkRefresh();
        }
    }

    private void checkRefresh() throws MalformedRequestException {
        if (!value.isEmpty()) {
            throw new MalformedRequestException(V2ErrorCode.VALUE_ON_REFRESH, "A value was provided on a refresh");
        }
        if (ttlSeconds.isEmpty()) {
            throw new MalformedRequestException(V2ErrorCode.TTL_REQUIRED_ON_REFRESH, "No TTL value set");
        }
    }

    /** Returns the condition given by {@code prevValue} and {@code prevIndex}, if either is set. */
    Optional<V2Condition> condition() {
        return prevIndex == 0 && prevValue.isEmpty()
                ? Optional.empty()
                : Optional.of(new V2Condition(prevValue, prevIndex));
    }

    /** Returns the {@code waitIndex} parameter as an unsigned number, or 0 if it was not given. */
    long waitIndex() {
        return waitIndex;
    }

    boolean isRecursive() {
        return recursive;
    }

    boolean isWait() {
        return wait;
    }

    boolean isDir() {
        return dir;
    }

    boolean isQuorum() {
        return quorum;
    }

    boolean isStream() {
        return stream;
    }

    boolean isNoValueOnSuccess() {
        return noValueOnSuccess;
    }

    /** Returns the TTL as an unsigned number. */
    OptionalLong ttlSeconds() {
        return ttlSeconds;
    }

    Optional<Boolean> prevExist() {
        return prevExist;
    }

    boolean isRefresh() {
        return refresh;
    }

    Bytes value() {
        return value;
    }

    private static Optional<Bytes> first(RequestParameters form, String name) {
        return form.first(name).map(Bytes::owning);
    }

    private static long index(RequestParameters form, String name) throws MalformedRequestException {
        Optional<Bytes> text = first(form, name);
        if (text.isEmpty()) {
            return 0;
        }
        return unsigned(text.get())
                .orElseThrow(
                        () -> new MalformedRequestException(V2ErrorCode.INDEX_NOT_A_NUMBER, invalidValueFor(name)));
    }

    private static OptionalLong ttl(RequestParameters form) throws MalformedRequestException {
        Bytes text = first(form, "ttl").orElse(Bytes.EMPTY);
        if (text.isEmpty()) {
            return OptionalLong.empty();
        }
        OptionalLong ttl = unsigned(text);
        if (ttl.isEmpty()) {
            throw new MalformedRequestException(V2ErrorCode.TTL_NOT_A_NUMBER, invalidValueFor("ttl"));
        }
        return ttl;
    }

    private static boolean flag(RequestParameters form, String name) throws MalformedRequestException {
        return optionalFlag(form, name, invalidValueFor(name)).orElse(false);
    }

    private static Optional<Boolean> optionalFlag(RequestParameters form, String name, String problem)
            throws MalformedRequestException {
        Optional<Bytes> text = first(form, name);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(GoFormat.parseBoolean(text.get().toString()).orElseThrow(() -> invalidField(problem)));
    }

    private static OptionalLong unsigned(Bytes text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.at(i) < '0' || text.at(i) > '9') {
                return OptionalLong.empty();
            }
        }
        try {
            return OptionalLong.of(Long.parseUnsignedLong(text.toString()));
        } catch (NumberFormatException _) {
            return OptionalLong.empty(); // The text is empty, or the number exceeds 2^64-1.
        }
    }

    private static String invalidValueFor(String name) {
        return "invalid value for \"" + name + "\"";
    }

    private static MalformedRequestException invalidField(String cause) {
        return new MalformedRequestException(V2ErrorCode.INVALID_FIELD, cause);
    }
}
