package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stores passwords in GNOME Keyring, on a private session bus. */
class KeychainPasswordsIT {

    private static final String PASSWORD = "p\u00e4ss \"word\"";
    private static final Path KEYCHAIN = Path.of("/usr/bin/gnome-keyring-daemon");

    /**
     * A shell script that unlocks the keyring and runs its arguments as a command, twice. The first run stores the
     * password, and the second reads it.
     */
    private static final String SESSION =
            "printf x | gnome-keyring-daemon --unlock --components=secrets >&2 && \"$@\" keep && \"$@\"";

    @TempDir
    Path home;

    @Test
    @Timeout(60)
    void passwordSurvivesRestart() throws IOException, InterruptedException {
        assumeTrue(Files.exists(KEYCHAIN), "GNOME's keychain is not installed (gnome-keyring)");
        ProcessBuilder session = new ProcessBuilder(
                        "dbus-run-session",
                        "--",
                        "sh",
                        "-c",
                        SESSION,
                        "sh",
                        System.getProperty("java.home") + "/bin/java",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KeychainPasswordsIT.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        session.environment().put("XDG_DATA_HOME", home.toString());
        session.environment().put("XDG_RUNTIME_DIR", home.toString());
        Process process = session.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        assertThat(printed).isEqualTo(PASSWORD);
    }

    /** Stores the password, or prints the stored one. */
    public static void main(String[] arguments) throws IOException {
        KeychainPasswords keychain = new KeychainPasswords();
        if (arguments.length > 0) {
            System.exit(keychain.store(form(PASSWORD)) ? 0 : 1);
        }
        System.out.write(keychain.fill(form("")).password().getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }

    private static ConnectForm form(String password) {
        return new ConnectForm(
                "https://10.0.0.1:2379", "ann", password, ConnectForm.Files.none(), "", "", Set.of(), '/');
    }
}
