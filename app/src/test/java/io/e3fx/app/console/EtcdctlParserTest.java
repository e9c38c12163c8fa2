package io.e3fx.app.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.copyas.ShellWords.UnsupportedSyntaxException;
import io.e3fx.launcher.cli.etcdctl.v3.EmbeddedCommand;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdctlParserTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$ sudo ETCDCTL_API=3 /usr/bin/etcdctl put \\\n k <<EOF\na b\nEOF\n",
                "./etcdctl put k <<<'a b' # comment",
                "echo a b | e3fx etcdctl put k",
                "# comment\nprintf '%s\\n' 'a b' | ETCDCTL_API=3 etcdctl put k"
            })
    void parsesArgumentsAndStandardInput(String text) throws UnsupportedSyntaxException {
        EmbeddedCommand command = EtcdctlParser.parse(text).command();
        assertThat(command.words()).containsExactly("put", "k");
        assertThat(command.input()).isEqualTo("a b\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "del --prefix \"$DIR\"",
                "put k\nput l m",
                "put k < file",
                "put k <<EOF\n$HOME\nEOF",
                "txn <<EOF\n\ndel a",
                "txn <<EOF\nEOF\ndel a",
                "put k <<< a --lease=1"
            })
    void rejectsSyntaxThatRequiresAShell(String text) {
        assertThatThrownBy(() -> EtcdctlParser.parse(text)).isInstanceOf(UnsupportedSyntaxException.class);
    }
}
