package io.e3fx.launcher.client;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;

/** Describes the failure of a connection in a few words. Stateless. */
public final class FailureText {

    /** The text for an unknown host name. */
    public static final String UNKNOWN_HOST = "host name not found";

    private FailureText() {}

    /** A failure in a few words, for people. */
    public static String of(Throwable failure) {
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (t instanceof UnresolvedAddressException || t instanceof UnknownHostException) {
                return UNKNOWN_HOST;
            }
        }
        return switch (failure) {
            case HttpConnectTimeoutException _ -> "connection timed out";
            case SocketTimeoutException e when text(e).equals("Connect Timeout") -> "connection timed out";
            case SSLHandshakeException e -> "TLS handshake failed: " + tlsProblem(text(e));
            case ConnectException e ->
                e.getMessage() == null || e.getMessage().startsWith("Connection refused")
                        ? "connection refused"
                        : text(e);
            default -> isCut(failure) ? "the connection was closed before the response was complete" : text(failure);
        };
    }

    private static String tlsProblem(String text) {
        if (text.contains("PKIX path")) {
            return "the server certificate is not signed by a trusted CA";
        }
        return text.contains("certificate_required") || text.contains("bad_certificate")
                ? "the server requires a valid client certificate"
                : text;
    }

    /** Whether the connection ended before the answer did. */
    public static boolean isCut(Throwable failure) {
        String message = text(failure);
        return failure instanceof EOFException
                || failure instanceof ClosedChannelException
                || failure.getCause() instanceof EOFException
                || message.contains("received no bytes")
                || message.contains("EOF reached")
                || message.contains("Connection reset")
                || message.contains("Broken pipe")
                || message.contains("chunked transfer encoding")
                || message.contains("fixed content-length");
    }

    private static String text(Throwable failure) {
        return Optional.ofNullable(failure.getMessage())
                .orElse(failure.getClass().getSimpleName());
    }
}
