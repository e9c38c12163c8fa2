package io.e3fx.app.ssh;

import java.net.InetSocketAddress;
import java.util.List;

/** How a tunnel reaches a cluster. Connections with equal routes share one process. */
public sealed interface Route {

    /** A short name for messages. */
    String name();

    /**
     * Returns a hash of the route. The app uses it to store data separately for clusters that have the same ID but
     * different routes.
     */
    String digest();

    /**
     * Returns a text such as " (ssh HOST)". The app appends it to a cluster's address, both in titles and when it
     * stores data under that address.
     */
    String suffix();

    record Ssh(SshHost host, RemoteFiles files) implements Route {
        @Override
        public String name() {
            return host.text();
        }

        @Override
        public String digest() {
            return host.digest();
        }

        @Override
        public String suffix() {
            return " (ssh " + host + ")";
        }
    }

    /**
     * A program that forwards local ports for as long as it runs.
     *
     * @param line the command as the user typed it
     * @param words the program and its arguments
     * @param addresses where it will listen
     */
    record Command(String line, List<String> words, List<InetSocketAddress> addresses) implements Route {
        /**
         * Whether a tunnel command can forward this address, which is true only for a loopback address. A connection to
         * any other address would bypass the tunnel and might reach another cluster.
         */
        public static boolean canForward(InetSocketAddress address) {
            return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
        }

        @Override
        public String name() {
            return words.stream()
                    .filter(word -> !word.equals("env") && !word.contains("="))
                    .findFirst()
                    .orElse(line)
                    .replaceFirst(".*/", "");
        }

        @Override
        public String digest() {
            return SshHost.digest(line);
        }

        @Override
        public String suffix() {
            return " (" + name() + " " + digest().substring(0, 8) + ")";
        }
    }
}
