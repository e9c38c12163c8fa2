package io.e3fx.node.api.http.rpc;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Request;

/**
 * Tracks the in-flight calls of a connection, and aborts them when the connection closes. This is needed because Jetty
 * (12.1.14) does not notify the calls when it closes an HTTP/2 connection after a client error. Thread-safe.
 */
final class OpenCalls implements Connection.Listener {
    private static final String ATTRIBUTE = OpenCalls.class.getName();

    private final Set<ServerCall<?, ?>> calls = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    private OpenCalls() {}

    /** The open calls on the connection of a request. */
    static OpenCalls of(Request request) {
        ConnectionMetaData client = request.getConnectionMetaData();
        synchronized (client) {
            if (client.getAttribute(ATTRIBUTE) instanceof OpenCalls known) {
                return known;
            }
            OpenCalls calls = new OpenCalls();
            client.setAttribute(ATTRIBUTE, calls);
            client.getConnection().addEventListener(calls);
            return calls;
        }
    }

    void add(ServerCall<?, ?> call) {
        calls.add(call);
        if (isClosed) {
            end(call);
        }
    }

    void remove(ServerCall<?, ?> call) {
        calls.remove(call);
    }

    @Override
    public void onClosed(Connection connection) {
        isClosed = true;
        calls.forEach(OpenCalls::end);
    }

    private static void end(ServerCall<?, ?> call) {
        call.abort(new EofException("the connection was closed"));
    }
}
