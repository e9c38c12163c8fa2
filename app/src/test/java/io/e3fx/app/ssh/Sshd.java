package io.e3fx.app.ssh;

import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * Runs an OpenSSH server on the loopback interface, with its own keys. Remote commands get a fake {@code sudo} that
 * logs its calls.
 */
final class Sshd implements AutoCloseable {

    static final String PASSPHRASE = "open $esame \\";

    private static final String USER = System.getProperty("user.name");

    private final Path folder;
    private final int port = FreePorts.next();
    private final Process process;

    /**
     * Starts the server in an empty folder. If {@code maxSessions} is 0, it runs no commands and only forwards
     * connections.
     */
    Sshd(Path folder, int maxSessions) throws IOException, InterruptedException {
        this.folder = folder;
        Path sudo = Files.writeString(
                folder.resolve("sudo"), "#!/bin/sh\nprintf %s \"$*\" | tee -a \"$0.log\" >&2; shift; \"$@\"\n");
        Files.setPosixFilePermissions(sudo, PosixFilePermissions.fromString("rwx------"));
        run(ExternalProgram.SSH_KEYGEN.path(), "-q", "-t", "ed25519", "-N", "", "-f", "host");
        run(ExternalProgram.SSH_KEYGEN.path(), "-q", "-t", "ed25519", "-N", "", "-f", "plain");
        run(ExternalProgram.SSH_KEYGEN.path(), "-q", "-t", "ed25519", "-a", "1", "-N", PASSPHRASE, "-f", "locked");
        Files.writeString(folder.resolve("authorized"), publicKey("plain") + publicKey("locked"));
        Path config = Files.writeString(folder.resolve("sshd_config"), """
                ListenAddress 127.0.0.1:%1$d
                HostKey %2$s/host
                AuthorizedKeysFile %2$s/authorized
                PidFile none
                StrictModes no
                UsePAM no
                PasswordAuthentication no
                KbdInteractiveAuthentication no
                MaxSessions %3$d
                SetEnv PATH=%2$s:/usr/bin:/bin HOME=%2$s
                """.formatted(port, folder, maxSessions));
        if (USER.equals("root")) {
            // sshd needs this directory when it runs as root, and the system service that normally creates it is not
            // running.
            Files.createDirectories(Path.of("/run/sshd"));
        }
        process = new ProcessBuilder(ExternalProgram.SSHD.path(), "-D", "-e", "-f", config.toString())
                .redirectErrorStream(true)
                .start();
        BufferedReader log = process.inputReader();
        String first = log.readLine();
        if (first == null || !first.startsWith("Server listening")) {
            process.destroy();
            throw new IOException("sshd did not start: " + first);
        }
    }

    /**
     * Returns an ssh command that ignores ~/.ssh. Its configuration defines five hosts: "plain", "locked" (the key has
     * a passphrase), "stranger" (the key is missing), "lax" (no strict host key checking) and "inner" (reached through
     * "plain").
     */
    List<String> client(Path home) throws IOException {
        Path config = Files.writeString(home.resolve("config"), """
                Host inner
                  ProxyJump plain
                  HostKeyAlias inner
                Host lax
                  StrictHostKeyChecking no
                Host plain inner lax
                  IdentityFile %1$s/plain
                Host locked
                  IdentityFile %1$s/locked
                Host stranger
                  IdentityFile %1$s/missing
                Host *
                  HostName 127.0.0.1
                  HostKeyAlias outer
                  Port %2$d
                  User %3$s
                  IdentitiesOnly yes
                  IdentityAgent none
                  UserKnownHostsFile %4$s/known_hosts
                  GlobalKnownHostsFile /dev/null
                """.formatted(folder, port, USER, home));
        return List.of(ExternalProgram.SSH.path(), "-F", config.toString());
    }

    Path privateKey(String name) {
        return folder.resolve(name);
    }

    String publicKey(String name) throws IOException {
        return Files.readString(folder.resolve(name + ".pub"));
    }

    String fingerprint() throws IOException, InterruptedException {
        return run(ExternalProgram.SSH_KEYGEN.path(), "-l", "-f", "host.pub").split(" ", -1)[1];
    }

    void dropConnections() {
        process.descendants().toList().forEach(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        dropConnections();
        process.destroyForcibly();
    }

    private String run(String... command) throws IOException, InterruptedException {
        Process tool = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (tool.waitFor() != 0) {
            throw new IOException(output);
        }
        return output;
    }
}
