package io.e3fx.app;

import io.e3fx.launcher.client.tls.TlsFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** What kubeadm puts beside an etcd, made by OpenSSL in a folder: an authority, and by it a server and a client. */
record Certificates(Path folder) {

    static Certificates in(Path folder) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        Certificates made = new Certificates(folder);
        made.make("ca", List.of("-addext", "keyUsage=keyCertSign"));
        made.make("server", List.of("-addext", "subjectAltName=IP:127.0.0.1"));
        made.make("client", List.of());
        return made;
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    List<String> memberFlags() {
        return List.of(
                "--client-cert-auth",
                "--trusted-ca-file=" + file("ca.crt"),
                "--cert-file=" + file("server.crt"),
                "--key-file=" + file("server.key"));
    }

    SSLContext context() {
        try {
            return new TlsFiles(
                            Optional.of(file("ca.crt")),
                            Optional.of(file("client.crt")),
                            Optional.of(file("client.key")))
                    .context();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the server's certificate by a self-signed one with an empty subject and issuer. */
    void removeServerNames() throws IOException, InterruptedException {
        run(List.of(("openssl req -x509 -key server.key -out server.crt -days 2 -subj / -config /dev/null"
                        + " -addext subjectAltName=critical,IP:127.0.0.1")
                .split(" ")));
    }

    private void make(String name, List<String> more) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes"));
        command.addAll(List.of("-days", "2", "-subj", "/CN=" + name));
        command.addAll(List.of("-keyout", name + ".key", "-out", name + ".crt"));
        if (!name.equals("ca")) {
            command.addAll(List.of("-CA", "ca.crt", "-CAkey", "ca.key"));
        }
        command.addAll(more);
        run(command);
    }

    private void run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(said);
        }
    }
}
