package io.e3fx.app.connect;

import static io.e3fx.testkit.ExternalProgram.DBUS_RUN_SESSION;
import static io.e3fx.testkit.ExternalProgram.DBUS_SEND;
import static io.e3fx.testkit.ExternalProgram.GNOME_KEYRING;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stores passwords in GNOME Keyring, on a private session bus. */
@Needs({DBUS_RUN_SESSION, DBUS_SEND, GNOME_KEYRING})
@Tag("extended")
class KeychainPasswordsIT {

    private static final String PASSWORD = "p\u00e4ss \"word\"";

    private static final String UNLOCK = "printf x | gnome-keyring-daemon --unlock --components=secrets >&2";

    private static final String LOCK = "dbus-send --session --print-reply --dest=org.freedesktop.secrets"
            + " /org/freedesktop/secrets org.freedesktop.Secret.Service.Lock"
            + " array:objpath:/org/freedesktop/secrets/collection/login >&2";

    @TempDir
    Path home;

    @Test
    @Timeout(60)
    void passwordSurvivesRestartAndMovesUntilItIsDeleted() throws IOException, InterruptedException {
        assertThat(session("\"$@\" store && \"$@\" read move read delete read delete"))
                .containsExactly("done", PASSWORD + "|", "done", "|" + PASSWORD, "done", "|", "done");
    }

    @Test
    @Timeout(60)
    void deletingFromALockedKeychainFails() throws IOException, InterruptedException {
        assertThat(session("\"$@\" store move && " + LOCK + " && \"$@\" delete"))
                .containsExactly("done", "done", "failed");
    }

    /** Runs a shell script, whose arguments start {@link #main}, with an unlocked keyring. Returns its output. */
    private List<String> session(String script) throws IOException, InterruptedException {
        ProcessBuilder session = new ProcessBuilder(
                        DBUS_RUN_SESSION.path(),
                        "--",
                        "sh",
                        "-c",
                        UNLOCK + " && " + script,
                        "sh",
                        System.getProperty("java.home") + "/bin/java",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KeychainPasswordsIT.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        session.environment().put("XDG_DATA_HOME", home.toString());
        session.environment().put("XDG_RUNTIME_DIR", home.toString());
        // Without a display, the keyring cannot prompt for its password.
        session.environment().keySet().removeAll(Set.of("DISPLAY", "WAYLAND_DISPLAY"));
        Process process = session.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return printed.lines().toList();
    }

    /** Runs each step, and prints its result. */
    public static void main(String[] steps) throws IOException {
        KeychainPasswords keychain = new KeychainPasswords();
        String first = KeychainEdit.userEntry(form("first")).orElseThrow();
        String second = KeychainEdit.userEntry(form("second")).orElseThrow();
        Map<String, KeychainEdit> edits = Map.of(
                "store",
                KeychainEdit.restoring(Map.of(first, PASSWORD), List.of()),
                "move",
                new KeychainEdit(Map.of(), Set.of(first), Map.of(first, second)),
                "delete",
                new KeychainEdit(Map.of(), Set.of(second), Map.of()));
        for (String step : steps) {
            String result = step.equals("read")
                    ? keychain.fill(form("first")).password() + "|"
                            + keychain.fill(form("second")).password()
                    : keychain.apply(edits.get(step), List.of())
                            .map(_ -> "done")
                            .orElse("failed");
            System.out.write((result + "\n").getBytes(StandardCharsets.UTF_8));
        }
        System.out.flush();
    }

    private static ConnectForm form(String user) {
        return ConnectForm.of("https://10.0.0.1:2379", '/').with(FormText.USER, user);
    }
}
