package io.e3fx.launcher.cli.eject;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.os.OperatingSystem;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ShellTest {

    @Test
    void posixLineQuotesSpecialCharacters() {
        assertThat(Shell.SH.line(List.of("a", "b c", "it's", "*", "$x", "", "ü", "k=v,w:/x")))
                .isEqualTo("a 'b c' 'it'\\''s' '*' '$x' '' 'ü' k=v,w:/x");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
    void posixLineRoundTripsThroughShell() throws Exception {
        List<String> arguments = List.of("printf", "%s\\n", "a b", "it's \"so\"", "$HOME `x` \\ *", "", "ü;|&<>()#!~");

        Process shell = new ProcessBuilder("sh", "-c", Shell.SH.line(arguments)).start();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(shell.waitFor()).isZero();
        assertThat(printed.split("\n", -1))
                .containsExactly("a b", "it's \"so\"", "$HOME `x` \\ *", "", "ü;|&<>()#!~", "");
    }

    @Test
    void windowsLineUsesDoubleQuotes() {
        assertThat(Shell.CMD.line(List.of("C:\\jdk 25\\bin\\java.exe", "-cp", "C:\\lib\\*", "--name", "etcd1")))
                .isEqualTo("\"C:\\jdk 25\\bin\\java.exe\" -cp \"C:\\lib\\*\" --name etcd1");
    }

    @Test
    void escapesPercentSignsAndQuotesForCmdExe() {
        assertThat(Shell.CMD.line(List.of("a b", "%x%", "\"&"))).isEqualTo("\"a b\" ^%x^% ^\"\\^\"^&^\"");
    }

    @Test
    void powershellLineKeepsArgumentsIntact() {
        assertThat(Shell.POWERSHELL.line(List.of("C:\\a b\\java", "@f", "-Da.b", "--name", "a,b")))
                .isEqualTo("& 'C:\\a b\\java' '@f' '-Da.b' --name 'a,b'");
        assertThat(Shell.POWERSHELL.line(List.of("curl.exe", "-d", "{\"a\":1}")))
                .isEqualTo("Start-Process -NoNewWindow -Wait curl.exe '-d \"{\\\"a\\\":1}\"'");
    }

    @Test
    void detectsWindowsShells() {
        OperatingSystem os = OperatingSystem.WINDOWS;

        assertThat(Shell.detect(Map.of("PATHEXT", ".EXE", "PSModulePath", "x"), os))
                .isEqualTo(Shell.CMD);
        assertThat(Shell.detect(Map.of("PATHEXT", ".EXE;.CPL"), os)).isEqualTo(Shell.POWERSHELL);
        assertThat(Shell.detect(Map.of("SHELL", "C:\\Git\\bash.exe"), os)).isEqualTo(Shell.SH);
    }
}
