package io.e3fx.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessArgumentsTest {

    @Test
    void leavesDecodableArgumentsUnchanged() {
        List<String> arguments = List.of("ctl", "set", "/é", "");

        assertThat(ProcessArguments.recoverUndecoded(arguments)).isSameAs(arguments);
    }

    @Test
    void decodesTrailingArgumentsAsUtf8() {
        String commandLine = bytes("/opt/java\0-cp\0a b\0Main\0ctl\0set\0/é\0\0");

        assertThat(ProcessArguments.trailingArguments(commandLine, List.of("ctl", "set", "/\ufffd\ufffd", "")))
                .containsExactly("ctl", "set", "/é", "");
    }

    @Test
    void keepsArgumentsIfRawCommandLineHasTooFewWords() {
        List<String> arguments = List.of("\ufffd", "b");

        assertThat(ProcessArguments.trailingArguments(bytes("x\0"), arguments)).isSameAs(arguments);
        assertThat(ProcessArguments.trailingArguments("", arguments)).isSameAs(arguments);
    }

    @Test
    void readsWindowsArgumentsAfterMainClassOrLauncher() {
        List<String> lossy = List.of("??");

        assertThat(ProcessArguments.ofWindows(
                        "\"C:\\a b\\java\" -cp x\\* Main  é中\t* Main \"a b", "Main", false, lossy))
                .containsExactly("é中", "*", "Main", "a b");
        assertThat(ProcessArguments.ofWindows("e3fx.exe Main 中 ", "Main", true, lossy))
                .containsExactly("Main", "中");
        assertThat(ProcessArguments.ofWindows("java -jar a.jar Main 中", "Main", false, lossy))
                .containsExactly("Main", "中");
        assertThat(ProcessArguments.ofWindows("java Main run -jar a", "Main", false, lossy))
                .containsExactly("run", "-jar", "a");
        assertThat(ProcessArguments.ofWindows("java @file", "Main", false, lossy))
                .isEqualTo(lossy);
    }

    @Test
    void windowsQuotingRoundTrips() {
        List<String> parts = List.of("", "a", " ", "\"", "\\", "\\\\", "\n");
        for (String start :
                parts.stream().flatMap(one -> parts.stream().map(one::concat)).toList()) {
            for (String end : parts) {
                String word = start + end;
                String line = WindowsCommandLine.quote(word) + " " + WindowsCommandLine.enclose(word, "\"\"");
                assertThat(WindowsCommandLine.split(line)).containsExactly(word, word);
            }
        }
    }

    private static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
