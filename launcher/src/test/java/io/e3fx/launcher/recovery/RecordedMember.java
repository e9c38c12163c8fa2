package io.e3fx.launcher.recovery;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.e3fx.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The files of a killed etcd 3.5.30 that has lost its first WAL segment, and the keys that it had. It was written to with
 * guards, as Kubernetes does, and has 400 old keys of 1,500 bytes, so that its tree has three levels.
 */
record RecordedMember(MemberFiles files, Map<String, String> keys) {
    /** @param name "busy", "idle" if the last two commits have the same keys, or "compacting" */
    static RecordedMember read(String name) throws IOException {
        NavigableMap<String, byte[]> entries = new TreeMap<>();
        try (var zip = new ZipInputStream(RecordedMember.class.getResourceAsStream(name + "-3.5.30.zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                entries.put(entry.getName(), zip.readAllBytes());
            }
        }
        Map<String, String> keys = new HashMap<>();
        new String(entries.remove("keys.properties"), ISO_8859_1)
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(pair -> keys.put(pair[0], pair[1]));
        return new RecordedMember(new MemberFiles(entries.remove("db"), entries), keys);
    }

    /** Returns the newest values of a snapshot, with one character for each byte. */
    static Map<String, String> keysOf(Path snapshot) throws IOException, InterruptedException {
        Map<String, String> keys = new HashMap<>();
        try (SnapshotFile file = SnapshotFile.open(snapshot, _ -> {})) {
            file.forEachChange(
                    _ -> {},
                    change -> keys.compute(
                            change.kv().getKey().toStringUtf8(),
                            (_, _) -> change.isDeletion()
                                    ? null
                                    : change.kv().getValue().toString(ISO_8859_1)));
        }
        return keys;
    }
}
