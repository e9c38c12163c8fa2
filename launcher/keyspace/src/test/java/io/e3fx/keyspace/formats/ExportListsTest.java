package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportListsTest {

    @TempDir
    private Path folder;

    /** Returns the file without quotes and whitespace, after checking that it imports to the same keys. */
    private String roundTrip(Stream<String> names, FileFormat format) throws Exception {
        Map<Bytes, Bytes> keys = new TreeMap<>();
        names.forEach(name -> keys.put(Bytes.of("/d/" + name), Bytes.of("/" + name)));
        return roundTrip(keys, format);
    }

    private String roundTrip(Map<Bytes, Bytes> keys, FileFormat format) throws Exception {
        Path file = folder.resolve("x." + format.extension());
        try (Export export = Exports.below(Bytes.of("/d/"), keys, format, '/')) {
            export.write(Files.newOutputStream(file));
        }
        assertThat(Imports.of(file, "/d", '/')).isEqualTo(keys);
        return Files.readString(file).replaceAll("[\\s\"]", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a/0/x a/1 a/2/0          | {a:[{x:/a/0/x},/a/1,[/a/2/0]]}
            a/0 a/2                  | {a:{0:/a/0,2:/a/2}}
            a/0 a/01                 | {a:{0:/a/0,01:/a/01}}
            a/0 a/b                  | {a:{0:/a/0,b:/a/b}}
            0 1                      | {0:/0,1:/1}
            kvs/0/key                | {kvs:{0:{key:/kvs/0/key}}}
            a/0/key a/0/value        | {a:{0:{key:/a/0/key,value:/a/0/value}}}
            a/0/b/key a/0/b/modifyindex | {a:{0:{b:{key:/a/0/b/key,modifyindex:/a/0/b/modifyindex}}}}
            """)
    void writesOnlyCompleteImportableLists(String names, String json) throws Exception {
        assertThat(roundTrip(Stream.of(names.split(" ")), FileFormat.NESTED_JSON))
                .isEqualTo(json);
        assertThat(roundTrip(Stream.of(names.split(" ")), FileFormat.YAML).contains("-"))
                .isEqualTo(json.contains("["));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            format=dbx-etcd-bundle entries/0=a | {format:dbx-etcd-bundle,entries:{0:a}}
            format=dbx-etcd-bundle other/0=a   | {format:dbx-etcd-bundle,other:[a]}
            format=text entries/0=a            | {format:text,entries:[a]}
            a=dbx-etcd-bundle entries/0=a      | {a:dbx-etcd-bundle,entries:[a]}
            a/0/key=L2E= a/0/value=MQ==        | {a:{0:{key:L2E=,value:MQ==}}}
            a/0/key=name a/0/value=1           | {a:[{key:name,value:1}]}
            a/b/0/key=/k a/b/0/value=1         | {a:{b:[{key:/k,value:1}]}}
            """)
    void writesAMappingIfTheValuesWouldMakeAListLookLikeADump(String pairs, String json) throws Exception {
        Map<Bytes, Bytes> keys = new TreeMap<>();
        for (String pair : pairs.split(" ")) {
            String[] parts = pair.split("=", 2);
            keys.put(Bytes.of("/d/" + parts[0]), Bytes.of(parts[1]));
        }
        assertThat(roundTrip(keys, FileFormat.NESTED_JSON)).isEqualTo(json);
    }

    @Test
    void ordersItemsByNumber() throws Exception {
        assertThat(roundTrip(IntStream.range(0, 12).mapToObj(i -> "a/" + i), FileFormat.YAML))
                .endsWith("-/a/9-/a/10-/a/11");
    }

    @Test
    void writesMappingsBeyondTheLimitOfAnImport() {
        List<FileEntry> entries = new ArrayList<>(List.of(new FileEntry("a/0", "")));
        IntStream.range(0, FileLimits.MAX_LIST_KEYS).forEach(i -> entries.add(new FileEntry("b/" + i, "")));
        try (Export export = Exports.of(entries, FileFormat.YAML)) {
            assertThat(export.losses().names()).isEqualTo(Map.of(Loss.LIST_AS_MAPPING, List.of("b")));
            assertThat(export.hasLists()).isTrue();
        }
    }
}
