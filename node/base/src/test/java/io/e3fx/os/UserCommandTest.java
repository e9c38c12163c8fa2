package io.e3fx.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UserCommandTest {

    private static final Set<String> FILES =
            Set.of("C:\\a b\\npm", "C:\\a b\\npm.CMD", "C:\\bin\\npm.EXE", "C:\\bin\\go.EXE", ".\\gradlew.BAT");

    private final Map<String, String> environment = new HashMap<>(Map.of("Path", "\"C:\\a b\";;C:\\bin\\"));

    @Test
    void runsBatchFileWithLiteralArguments() throws IOException {
        assertThat(command("npm", "test", "a\"&b", "5%", ""))
                .containsExactly(
                        "cmd.exe",
                        "/d",
                        "/v:off",
                        "/s",
                        "/c",
                        "\"\"C:\\a b\\npm.CMD\" test \"a\"\"&b\" \"5%E3FX_PERCENT%\" \"\"\"");
        assertThat(environment).containsEntry("E3FX_PERCENT", "%");
        assertThatIOException().isThrownBy(() -> command("npm", "a\nb")).withMessageContaining("line break");
    }

    @Test
    void findsProgramsAsWindowsCmdDoes() throws IOException {
        assertThat(command("gradlew")).endsWith("\".\\gradlew.BAT\"").isEqualTo(command("./gradlew"));
        environment.put("NoDefaultCurrentDirectoryInExePath", "1");
        assertThat(command("gradlew")).containsExactly("gradlew");
        environment.put("PATHEXT", ".EXE");
        assertThat(command("npm")).containsExactly("C:\\bin\\npm.EXE");
    }

    @Test
    void keepsInnerQuotesAndSetsEnvironmentVariables() throws IOException {
        assertThat(command("env", "A=b=c", "go", "x=\"y\"")).containsExactly("C:\\bin\\go.EXE", "\"x=\\\"y\\\"\"");
        assertThat(environment).containsEntry("A", "b=c");
    }

    private List<String> command(String... words) throws IOException {
        return UserCommand.forWindows(List.of(words), environment, FILES::contains);
    }
}
