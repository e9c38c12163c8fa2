package io.e3fx.launcher.hostile;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Sends raw bytes on a new connection. */
final class RawConnection {
    private static final Duration PAUSE = Duration.ofMillis(2);

    /** The time limit for a response, and for the server to close a half-closed connection. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private RawConnection() {}

    /** How the client closes the connection. */
    enum CloseMode {
        /** The client shuts down its output, then reads until EOF. */
        HALF_CLOSED,
        /** Resets the connection without reading. */
        RESET
    }

    /**
     * Returns everything that the server sends before it closes the connection.
     *
     * @param pieces the bytes to send, with a short pause between pieces
     * @throws IOException if connecting fails, or the server leaves the connection open
     */
    static byte[] exchange(URI base, List<byte[]> pieces, CloseMode ending) throws IOException {
        try (Socket socket = new Socket(base.getHost(), base.getPort())) {
            socket.setSoTimeout(Math.toIntExact(TIMEOUT.toMillis()));
            boolean taken = write(socket, pieces);
            if (ending == CloseMode.RESET) {
                socket.setSoLinger(true, 0);
                return new byte[0];
            }
            if (taken) {
                socket.shutdownOutput();
            }
            return readAll(socket);
        }
    }

    private static boolean write(Socket socket, List<byte[]> pieces) {
        try {
            for (byte[] piece : pieces) {
                socket.getOutputStream().write(piece);
                if (pieces.size() > 1) {
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
            return true;
        } catch (IOException _) {
            return false; // The server has responded and closed the connection.
        }
    }

    private static byte[] readAll(Socket socket) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] buffer = new byte[16 << 10];
        try {
            for (int count = socket.getInputStream().read(buffer);
                    count >= 0;
                    count = socket.getInputStream().read(buffer)) {
                all.write(buffer, 0, count);
            }
        } catch (SocketTimeoutException e) {
            throw new IOException("still open, after " + FuzzedRequest.readable(all.toByteArray()), e);
        } catch (SocketException _) {
            return all.toByteArray(); // The server closed the connection before it had read the whole request.
        }
        return all.toByteArray();
    }
}
