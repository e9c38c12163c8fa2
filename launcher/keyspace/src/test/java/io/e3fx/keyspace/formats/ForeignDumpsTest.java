package io.e3fx.keyspace.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Other tools' dumps are read or rejected, but never misread. The JSON here has single quotes for readability. */
class ForeignDumpsTest {

    private static final Bytes BINARY = Bytes.of(new byte[] {(byte) 0xff});

    private static FileContents read(String name, String text) throws InvalidFileException {
        return Imports.read(name, text.replace('\'', '"').getBytes(UTF_8), '/');
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{'key':'/app/mode','value':'fast'}]",
                "[{'Key':'/app/mode','Value':'fast'}]",
                "[{'key':'/app/mode','value':'fast','dir':false,'nodes':null}]",
                "[{'key':'L2FwcC9tb2Rl','value':'ZmFzdA=='}]",
                "[{'key':'L2FwcC9tb2Rl','create_revision':2,'mod_revision':2,'version':1,'value':'ZmFzdA=='}]",
                "{\n'key':'L2FwcC9tb2Rl','mod_revision':2,'value':'ZmFzdA=='\n}",
                "{\n'key':'L2FwcC9tb2Rl','create_revision':'2','mod_revision':'2','value':'ZmFzdA=='\n}",
                "{'key':'/app/mode','value':'fast'}\n",
                "{\n'key':'L2FwcC9tb2Rl',\n'value':'ZmFzdA=='\n}",
                "{'header':{'revision':2},'kvs':[{'key':'/app/mode','value':'fast'}],'count':1}",
                "[{'key':'/app/mode','value':'ZmFzdA==','encoding':'base64'}]",
                "[{'key':'/app/mode','flags':0,'value':'ZmFzdA=='}]",
                "[{'LockIndex':0,'Key':'/app/mode','Flags':0,'Value':'ZmFzdA==','CreateIndex':1,'ModifyIndex':1}]",
                "{'format':'dbx-etcd-bundle','version':1,'prefix':'/app','entries':[{'formatHint':'text',"
                        + "'key':{'encoding':'utf8','data':'/app/mode'},'value':{'encoding':'utf8','data':'fast'}}]}"
            })
    void readsTheSameKeyFromEachDump(String text) throws Exception {
        assertThat(read("dump", text))
                .isEqualTo(new FileContents(
                        List.of(new FileEntry("/app/mode", "fast")),
                        FileContents.Naming.WHOLE,
                        Losses.NONE,
                        List.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'key':'L2E=','value':'MQ=='}\n{'key':'L2I=','value':null}\n",
                "{'kvs':[{'key':'L2E=','value':'MQ=='}],'more':true,'count':2}\n"
                        + "{'kvs':[{'key':'L2I=','value':''}],'count':1}",
                "[{'key':'/a','value':1},{'key':'/b','value':''}]"
            })
    void readsJsonLinesPagesAndNumbers(String text) throws Exception {
        FileContents read = read("dump.json", text);
        assertThat(read.entries()).containsExactly(new FileEntry("/a", "1"), new FileEntry("/b", ""));
        assertThat(read.losses()).isEqualTo(Losses.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            KEYS_ONLY      | x.json | [{'key':'/a','val':'1'}]
            KEYS_ONLY      | x.json | {'header':{'revision':2},'count':5}
            UNCLEAR_VALUES | x.json | [{'key':'/a','value':'ZmFzdA=='}]
            UNCLEAR_VALUES | x.json | {'header':{'revision':2},'kvs':[{'key':'L2E=','value':'true'}]}
            UNCLEAR_VALUES | x.json | {'header':{'revision':2},'kvs':[{'key':'L2E=','value':'a b'}]}
            UNCLEAR_KEYS   | x.json | {'header':{'revision':2},'kvs':[{'key':'/app/key','value':'fast'}]}
            UNCLEAR_KEYS   | x.json | [{'key':'L2E=','value':'MQ=='},{'key':'/b','value':'2'}]
            UNCLEAR_KEYS   | x.json | [{'key':'/b','value':'2'},{'key':'L2E=','value':'MQ=='}]
            UNCLEAR_KEYS   | x.json | [{'key':'name','mod_revision':2,'value':'fast'}]
            UNCLEAR_KEYS   | x.json | [{'key':'YWJj','value':'YWJj'}]
            LOST_BYTES     | x.json | [{'key':'/a','value':'\\ufffd\\ufffde'}]
            NOT_STRING     | x.json | [{'key':'/a','value':{'port':80}}]
            NO_NAME        | x.json | [{'key':'/a','value':'1'},{'value':'2'}]
            SYNTAX         | x.json | {'a':1} {'b':2}
            V2_RESPONSE    | x.json | [{'key':'/a','dir':true},{'key':'/b','value':'1'}]
            V2_RESPONSE    | x.json | [{'key':'/a','nodes':[{'key':'/a/c','value':'2'}]},{'key':'/b','value':'1'}]
            DBX_VERSION    | x.json | {'format':'dbx-etcd-bundle','version':2,'entries':[]}
            NESTED_DUMP    | x.json | {'Header':{},'Events':[{'kv':{'key':'L2E=','mod_revision':2}}]}
            NESTED_DUMP    | x.json | {'items':[{'key':'/a','value':'1'}]}
            NESTED_DUMP    | x.yaml | {kvs: [{key: L2E=, mod_revision: 2, value: MQ==}]}
            NESTED_DUMP    | x.yaml | {kvs: [{key: L2FwcC94, value: MQ==}]}
            ETCDCTL_OUTPUT | x.yaml | 'ClusterID' : 14841639068965178418
            """)
    void rejectsWhatItCannotReadFaithfully(String fault, String name, String text) {
        assertThatThrownBy(() -> read(name, text)).hasMessage(fault);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'header':{'revision':2},'kvs':[{'key':'L2I=','mod_revision':2}],'count':1}",
                "[{'key':'L2I=','value':null}]",
                "{'kvs':[{'key':'L2E=','value':'MQ=='}]} {'kvs':[{'key':'L2I='}]}"
            })
    void warnsOfDumpWithoutValues(String text) throws Exception {
        FileContents read = read("x.json", text);
        assertThat(read.entries()).contains(new FileEntry("/b", ""));
        assertThat(read.losses().names()).containsOnlyKeys(Loss.KEYS_ONLY);
    }

    @Test
    void entryWithARevisionOmitsOnlyAnEmptyValue() throws Exception {
        assertThat(read("x.json", "[{'key':'name','mod_revision':2,'value':'a b'},{'key':'note','mod_revision':2}]")
                        .entries())
                .containsExactly(new FileEntry("name", "a b"), new FileEntry("note", ""));
    }

    @Test
    void rejectsPastedOrPipedFields() {
        String fields = "\"ClusterID\" : 1\n\"Key\" : \"/a\"\n";
        InputStream pipe = new ByteArrayInputStream(fields.getBytes(UTF_8));

        assertThatThrownBy(
                        () -> KeyFiles.read(new ImportSource.Text(fields, FileFormat.YAML), '/', ReadOptions.DEFAULT))
                .hasMessage("ETCDCTL_OUTPUT");
        assertThatThrownBy(
                        () -> new SpooledFile(pipe, Optional.of(FileFormat.YAML), "", '/', ReadOptions.DEFAULT).close())
                .hasMessage("ETCDCTL_OUTPUT");
    }

    /** The second word is base64 that starts like an encoded path. */
    @ParameterizedTest
    @ValueSource(strings = {"abc", "Lang"})
    void settingsNamedKeyAndValueStayTwoKeys(String word) throws Exception {
        assertThat(read("x.json", "{'key':'" + word + "','value':'def'}").entries())
                .containsExactly(new FileEntry("key", word), new FileEntry("value", "def"));
    }

    @Test
    void recognizesEntriesWhoseKeysAreNotPaths() throws Exception {
        String gateway = "{'key':'Zm9v','create_revision':'2','mod_revision':'2','version':'1','value':'YmFy'}";
        assertThat(read("x.json", gateway).entries()).containsExactly(new FileEntry("foo", "bar"));
        assertThat(read("x.json", "{'key':'a','value':'1'}\n{'key':'b','value':'2'}")
                        .entries())
                .containsExactly(new FileEntry("a", "1"), new FileEntry("b", "2"));
    }

    @Test
    void listNamedKvsIsADumpOnlyIfItHasNoOtherItems() throws Exception {
        assertThat(read("x.json", "{'kvs':[],'count':0}").entries()).isEmpty();
        assertThat(read("x.json", "{'kvs':[{'host':'a'}]}").entries())
                .containsExactly(new FileEntry("kvs/0/host", "a"));
    }

    @Test
    void rejectsProtobufOutput() {
        assertThatThrownBy(() -> Imports.read("x.pb", HexFormat.of().parseHex("0a1a08b298eaf1"), '/'))
                .hasMessage("ETCDCTL_OUTPUT");
    }

    @Test
    void ownExportIsBase64EvenIfItLooksLikeText() throws Exception {
        assertThat(read("x.json", "{'kvs':[{'key':'/app/key','value':'true'}],'count':1}")
                        .entries())
                .containsExactly(new FileEntry(Bytes.ofBase64("/app/key"), Bytes.ofBase64("true")));
    }

    @Test
    void declaredEncodingsResolveAmbiguity() throws Exception {
        assertThat(read("x.json", "[{'key':'YWJj','key_encoding':'text','value':'MQ==','encoding':'text','ttl':60}]")
                        .entries())
                .containsExactly(new FileEntry(Bytes.of("YWJj"), Bytes.of("MQ=="), Optional.of(Duration.ofMinutes(1))));
    }

    @Test
    void readsBinaryKeysAndValuesOfDbx() throws Exception {
        FileContents bundle = read("x.json", """
                {'format':'dbx-etcd-bundle','version':1,'entries':[{'metadata':{'lease':'0','modRevision':'3'},
                 'key':{'encoding':'base64','data':'/w=='},'value':{'encoding':'base64','data':'/w=='}}]}""");
        assertThat(bundle.entries()).containsExactly(new FileEntry(BINARY, BINARY));

        String table = "Key,Value,Value Encoding,Revision,Version,Lease\r\n"
                + "[base64:/w==],/w==,base64,3,1,0\r\n/lock,,utf8,3,1,7\r\n/a,\"'=1\r\n2\",utf8,4,1,0";
        FileContents csv = Imports.read("x.csv", table.getBytes(UTF_8), '/');
        assertThat(csv.entries()).containsExactly(new FileEntry(BINARY, BINARY), new FileEntry("/a", "'=1\r\n2"));
        assertThat(csv.naming()).isEqualTo(FileContents.Naming.WHOLE);
        assertThat(csv.losses().count(Loss.LEASED)).isOne();
    }

    @Test
    void skipsLeasedKeysOfDbx() throws Exception {
        FileContents bundle = read("x.json", """
                {'format':'dbx-etcd-bundle','version':1,'entries':[
                 {'key':'/lock','value':'1','metadata':{'lease':'7','modRevision':'3'}},
                 {'key':'/a','value':'2','metadata':{'lease':'0','modRevision':'4'}}]}""");
        assertThat(bundle.entries()).containsExactly(new FileEntry("/a", "2"));
        assertThat(bundle.losses().names()).isEqualTo(Map.of(Loss.LEASED, List.of("/lock")));
    }

    @Test
    void skipsLeasedKeysUnlessAsked() throws Exception {
        ImportSource dump = new ImportSource.Text("""
                {"header":{"revision":3},"count":2,"kvs":[{"key":"L2FwcC9tb2Rl","value":"bGl2ZQ==","mod_revision":2},
                 {"key":"L2FwcC9sb2Nr","mod_revision":3,"lease":7}]}""", FileFormat.ETCDCTL);

        FileContents usual = KeyFiles.read(dump, '/', ReadOptions.DEFAULT);
        assertThat(usual.entries()).containsExactly(new FileEntry("/app/mode", "live"));
        assertThat(usual.losses().names()).containsOnlyKeys(Loss.LEASED);
        FileContents all = KeyFiles.read(dump, '/', ReadOptions.DEFAULT.with(LeasedKeys.INCLUDE));
        assertThat(all.entries()).hasSize(2);
        assertThat(all.losses().names()).containsOnlyKeys(Loss.TTL);
    }

    @Test
    void namesWhatItIgnores() throws Exception {
        assertThat(read("x.csv", "sep=,\n/sorted,up\n\nkey,Owner,value,,value,\na,me,1,x,2,\n")
                        .losses()
                        .names()
                        .toString())
                .isEqualTo("{COLUMN=[Owner, #4, value], ABOVE_HEADER=[2]}");
        assertThat(read("x.json", "[{'key':'a','value':'1','note':[]},{'key':'b','note':1}]")
                        .losses()
                        .names()
                        .toString())
                .isEqualTo("{NO_VALUE=[b], FIELD=[note]}");
        assertThat(read("x.json", "[{'key':'a','flags':42,'value':'MQ=='}]")
                        .losses()
                        .names())
                .isEqualTo(Map.of(Loss.FIELD, List.of("flags")));
        assertThat(read("x.json", "{'kvs':[{'key':'L2E=','value':'MQ=='}],'more':true}")
                        .losses()
                        .names())
                .containsOnlyKeys(Loss.PARTIAL);
        assertThat(read("x.json", "{'L2FwcC9tb2Rl':'ZmFzdA=='}")
                        .losses()
                        .names()
                        .toString())
                .isEqualTo("{BASE64=[L2FwcC9tb2Rl]}");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Symbolic links need a privilege")
    void readsMountedConfigMap(@TempDir Path folder) throws Exception {
        Path data = Files.createDirectory(folder.resolve("..2024_05_06_07_08_09.123456789"));
        Files.writeString(data.resolve("mode"), "fast");
        Files.writeString(Files.createDirectory(data.resolve("db")).resolve("port"), "5432");
        Files.createSymbolicLink(folder.resolve("..data"), data.getFileName());
        Files.createSymbolicLink(folder.resolve("mode"), Path.of("..data/mode"));
        Files.createSymbolicLink(folder.resolve("db"), Path.of("..data/db"));
        assertThat(KeyFiles.read(ImportSource.of(folder), '/', ReadOptions.DEFAULT))
                .isEqualTo(new FileContents(
                        List.of(new FileEntry("db/port", "5432"), new FileEntry("mode", "fast")),
                        FileContents.Naming.RELATIVE,
                        Losses.NONE,
                        List.of()));
    }
}
