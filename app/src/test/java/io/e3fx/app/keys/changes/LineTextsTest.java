package io.e3fx.app.keys.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.members.CommandNames;
import io.e3fx.app.page.CommandTexts;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeRecord;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.ChangeResult.Outcome;
import io.e3fx.app.session.changes.LoggedCommand;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.WrittenKeys;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineTextsTest {

    private final LineTexts texts =
            new LineTexts(new Texts(ResourceBundle.getBundle("io.e3fx.app.messages", Locale.ROOT)), '/', false);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DELETE | /jobs    | 2 | /jobs/a /jobs/c       | 2 keys in /jobs/: a, c
            IMPORT | pay.json | 2 | /pay/host /pay/port   | 2 keys in /pay/: host, port (pay.json)
            IMPORT | pay.json | 2 | host port             | 2 keys: host, port (pay.json)
            DELETE | /q       | 2 | /q/a /q/sub /q/sub/b  | 2 keys: /q
            DELETE | ''       | 3 | /queue                | 3 keys: /queue
            DELETE | /q       | 0 | /q                    | /q
            """)
    void rowNamesOnlyKeysAsKeys(ChangeKind kind, String subject, int keyCount, String written, String row) {
        WrittenKeys keys = WrittenKeys.of(Stream.of(written.split(" "))
                .map(key -> KeyWrite.of(Key.of(key), EventType.DELETE, 7))
                .toList());
        ChangeRecord change = new ChangeRecord(
                ChangeId.random(),
                Instant.EPOCH,
                "",
                ApiVersion.V3,
                kind,
                subject,
                false,
                Outcome.APPLIED,
                keyCount,
                LeftKeys.NONE,
                keys,
                Optional.empty(),
                List.of());

        assertThat(texts.target(change)).isEqualTo(row);
    }

    @Test
    void v2DirectoriesAreNotCountedAsKeys() {
        WrittenKeys directories = WrittenKeys.of(List.of(
                KeyWrite.of(Key.of("/q/sub"), EventType.DELETE, 7), KeyWrite.of(Key.of("/q"), EventType.DELETE, 8)));
        ChangeResult result =
                new ChangeResult(Outcome.APPLIED, 0, LeftKeys.NONE, directories, Optional.of("/q"), false, List.of());
        ChangeRecord change = ChangeRecord.begun(
                        ChangeId.random(), Instant.EPOCH, "", ApiVersion.V2, ChangeKind.DELETE, "/q")
                .completed(result, Optional.empty(), '/');

        assertThat(texts.target(change)).isEqualTo("/q");
        assertThat(texts.copied(change, "Applied")).endsWith("Delete (v2)  /q  Applied  index 8");
    }

    @Test
    void ticketSaysThatItNamesV2DirectoriesBesideTheCountedKeys() {
        WrittenKeys written = WrittenKeys.of(List.of(
                KeyWrite.of(Key.of("/q/a"), EventType.DELETE, 7), KeyWrite.of(Key.of("/q"), EventType.DELETE, 8)));
        ChangeResult result =
                new ChangeResult(Outcome.APPLIED, 1, LeftKeys.NONE, written, Optional.of("/q"), false, List.of());
        ChangeRecord change = ChangeRecord.begun(
                        ChangeId.random(), Instant.EPOCH, "", ApiVersion.V2, ChangeKind.DELETE, "/q")
                .completed(result, Optional.empty(), '/');

        assertThat(texts.copied(change, "Applied")).contains("1 key, and directories: /q, /q/a");
    }

    @Test
    void commandThatWasLoggedInEnglishIsShownInChinese() {
        List<ClusterCommand> commands = List.of(new ClusterCommand.Kill("etcd1"));
        ChangeResult result = ChangeResult.of(Outcome.APPLIED).naming("etcd1: Kill", CommandNames.logged(commands));
        ChangeRecord change = ChangeRecord.begun(
                        ChangeId.random(), Instant.EPOCH, "", ApiVersion.V3, ChangeKind.LOCAL_COMMAND, "")
                .completed(result, Optional.empty(), '/');
        Texts chinese = new Texts(ResourceBundle.getBundle("io.e3fx.app.messages", Locale.forLanguageTag("zh-Hans")));

        assertThat(new LineTexts(chinese, '/', true).target(change)).isEqualTo("etcd1：强制终止");
        assertThat(texts.target(change)).isEqualTo("etcd1: Kill");
        for (LoggedCommand.Action action : LoggedCommand.Action.values()) {
            assertThat(new CommandTexts(chinese).of(new LoggedCommand(action, "")))
                    .containsPattern("\\p{IsHan}");
        }
    }
}
