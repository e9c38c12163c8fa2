package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ListModeTest {

    private static final String LIST = "[\"login\",null,[1.50,[true]],{\"url\":\"\\\"é\",\"tls\":{}}]";

    /** Valid both as JSON and as YAML. */
    private static final String DOCUMENT = "{\"a\": {\"list\": " + LIST + ", \"none\": [], \"z\": 1}}";

    @TempDir
    private Path folder;

    private FileContents read(String name, String text, ListMode lists) throws Exception {
        return KeyFiles.read(
                ImportSource.of(Files.writeString(folder.resolve(name), text)), ':', new ReadOptions(lists, List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x.json", "x.yaml"})
    void namesItemsByIndex(String name) throws Exception {
        FileContents read = read(name, DOCUMENT, ListMode.KEYS);
        assertThat(read.entries())
                .containsExactly(
                        new FileEntry("a:list:0", "login"),
                        new FileEntry("a:list:2:0", "1.50"),
                        new FileEntry("a:list:2:1:0", "true"),
                        new FileEntry("a:list:3:url", "\"é"),
                        new FileEntry("a:list:3:tls", ""),
                        new FileEntry("a:z", "1"));
        assertThat(read.losses().names())
                .isEqualTo(Map.of(
                        Loss.NO_VALUE, List.of("a:list:1"),
                        Loss.EMPTY_LIST, List.of("a:none")));
        assertThat(read.lists()).map(Bytes::text).containsExactly("a:list", "a:none");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x.json", "x.yaml"})
    void storesListAsOneJsonValue(String name) throws Exception {
        FileContents read = read(name, DOCUMENT, ListMode.JSON);
        assertThat(read.entries())
                .containsExactly(
                        new FileEntry("a:list", LIST), new FileEntry("a:none", "[]"), new FileEntry("a:z", "1"));
        assertThat(read.losses()).isEqualTo(Losses.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x.json", "x.yaml"})
    void skipsAndReportsLists(String name) throws Exception {
        FileContents read = read(name, DOCUMENT, ListMode.SKIP);
        assertThat(read.entries()).containsExactly(new FileEntry("a:z", "1"));
        assertThat(read.losses().names()).isEqualTo(Map.of(Loss.LIST, List.of("a:list", "a:none")));
    }

    @Test
    void convertsYamlToValidJson() throws Exception {
        FileContents read = read("x.yaml", """
                base: &base {port: 80, host: a}
                list: &list
                  - <<: *base
                    host: b
                  - [0123, '1', True, yes, .inf, ~, !!binary /w==]
                same: *list
                secret: !vault abc
                secrets: [!vault abc]
                """, ListMode.JSON);
        String json = "[{'host':'b','port':80},['0123','1',true,'yes','.inf',null,'/w==']]".replace('\'', '"');
        assertThat(read.entries()).contains(new FileEntry("list", json), new FileEntry("same", json));
        assertThat(read.losses().names()).isEqualTo(Map.of(Loss.TAG, List.of("secret", "secrets")));
    }

    @Test
    void nestedPairsOfAConfigurationAreNoDump() throws Exception {
        assertThat(read("x.yaml", "spec:\n  mounts:\n  - {key: /a, value: b}\n", ListMode.KEYS)
                        .entries())
                .containsExactly(new FileEntry("spec:mounts:0:key", "/a"), new FileEntry("spec:mounts:0:value", "b"));
        assertThat(read("x.yaml", "a: [{key: k, value: v}, {key: /k}, {mod_revision: 2}]", ListMode.KEYS)
                        .entries())
                .hasSize(4);
    }
}
