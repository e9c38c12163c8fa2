package io.e3fx.app.ssh;

import io.e3fx.files.TemporaryPath;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where one ssh process listens as a SOCKS proxy. Closing it deletes the folder.
 *
 * @param argument the value of {@code -D}
 * @param folder the private folder of a Unix socket; empty for a port, which every user of the computer can reach
 */
record SocksAddress(SocketAddress address, String argument, Optional<TemporaryPath> folder) implements AutoCloseable {

    static final String LOOPBACK = "127.0.0.1";

    /** ssh splits {@code -D} at colons, and expands {@code %}, {@code $} and backslashes in it. */
    private static final Pattern LITERAL_PATH = Pattern.compile("[\\w/.+-]+");

    /** Returns a Unix socket in the first of these folders that can have one, or else a port. */
    static SocksAddress socketOrPort(List<Path> parents) throws IOException {
        for (Path parent : parents) {
            TemporaryPath folder = TemporaryPath.in(parent, "socks");
            Path socket = folder.path().resolve("socks");
            if (LITERAL_PATH.matcher(socket.toString()).matches() && prepare(folder, socket)) {
                return new SocksAddress(UnixDomainSocketAddress.of(socket), socket.toString(), Optional.of(folder));
            }
        }
        return port();
    }

    /**
     * Creates the folder, if a socket can be bound there. Some file systems have no sockets, and the path is limited to
     * about 100 bytes. ssh would find that out only after the login.
     */
    private static boolean prepare(TemporaryPath folder, Path socket) {
        try (ServerSocketChannel trial = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            folder.createFolder();
            trial.bind(UnixDomainSocketAddress.of(socket));
            Files.delete(socket);
            return true;
        } catch (IOException | UnsupportedOperationException _) {
            folder.tryDelete();
            return false;
        }
    }

    static SocksAddress port() throws IOException {
        InetAddress loopback = InetAddress.ofLiteral(LOOPBACK);
        try (ServerSocket free = new ServerSocket(0, 0, loopback)) {
            int port = free.getLocalPort();
            return new SocksAddress(new InetSocketAddress(loopback, port), LOOPBACK + ":" + port, Optional.empty());
        }
    }

    /** Whether this is a Unix socket that ssh has not created. */
    boolean isMissing() {
        return address instanceof UnixDomainSocketAddress socket && !Files.exists(socket.getPath());
    }

    /** Whether this line of ssh's output says that the port is taken. */
    boolean isBusy(String line) {
        return address instanceof InetSocketAddress port && line.endsWith("cannot listen to port: " + port.getPort());
    }

    @Override
    public void close() {
        folder.ifPresent(TemporaryPath::tryDelete);
    }
}
