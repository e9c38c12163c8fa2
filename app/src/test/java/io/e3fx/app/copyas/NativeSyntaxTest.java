package io.e3fx.app.copyas;

import static io.e3fx.os.OperatingSystem.MAC;
import static io.e3fx.os.OperatingSystem.WINDOWS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.paste.ShellWords;
import org.junit.jupiter.api.Test;

class NativeSyntaxTest {

    @Test
    void translatesSingleCommandToPowerShellOnlyOnWindows() {
        String put = "ETCDCTL_API=3 etcdctl put /k 'it'\\''s $5'";

        assertThat(NativeSyntax.of(put, MAC)).isEqualTo(put);
        assertThat(NativeSyntax.of(put, WINDOWS)).isEqualTo("$Env:ETCDCTL_API = '3'; etcdctl put /k 'it''s $5'");
        assertThat(NativeSyntax.of("curl -L 'http://h/?a&b'", WINDOWS)).isEqualTo("curl.exe -L 'http://h/?a&b'");
    }

    @Test
    void prefixesUntranslatableScriptWithCommentOnWindows() {
        assertThat(NativeSyntax.of("printf a | etcdctl txn", WINDOWS))
                .startsWith("# ")
                .endsWith("| etcdctl txn");
        assertThat(NativeSyntax.of("LEASE=$(a); b", WINDOWS)).startsWith("# ").endsWith("\nLEASE=$(a); b");
    }

    @Test
    void typedWindowsPathsKeepTheirBackslashes() throws Exception {
        String line = "kubectl C:\\Users\\é\\.kube a\\ b";

        assertThat(ShellWords.split(line, WINDOWS)).endsWith("C:\\Users\\é\\.kube", "a b");
        assertThat(ShellWords.split(line, MAC)).endsWith("C:Usersé.kube", "a b");
    }
}
