package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.InMemoryNode;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImportConfirmationTest {

    @Test
    void replacesValueOnlyWithYes() throws IOException {
        try (InMemoryNode member = InMemoryNode.start()) {
            run(member, "", "etcdctl put color old").assertStatus(0);

            CommandRun unconfirmed = run(member, "color=new", "import - --format=properties");
            unconfirmed.assertStatus(1);
            assertThat(unconfirmed.err()).contains("value of 1 key", "--yes");
            assertThat(run(member, "", "etcdctl get color")).isEqualTo(new CommandRun(0, "color\nold\n", ""));

            run(member, "color=new", "import - --format=properties --yes").assertStatus(0);
            assertThat(run(member, "", "etcdctl get color")).isEqualTo(new CommandRun(0, "color\nnew\n", ""));
        }
    }

    private static CommandRun run(InMemoryNode member, String input, String line) {
        return CommandRun.untimed(input, Map.of(), (line + " --endpoints=127.0.0.1:" + member.port()).split(" "));
    }
}
