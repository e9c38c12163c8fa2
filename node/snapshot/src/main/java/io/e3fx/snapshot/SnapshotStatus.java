package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.snapshot.BoltReader.Page;
import java.io.IOException;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * The figures that {@code etcdctl snapshot status} of etcd 3.4 and 3.5 prints.
 *
 * @param hash the CRC-32C of the names, keys and values of all buckets
 * @param revision the revision of the last stored change; 0 if there is none
 * @param rowCount the rows of all buckets, which etcdctl calls keys
 */
public record SnapshotStatus(long hash, long revision, long rowCount, long databaseBytes) {

    /** Reads the whole file. */
    public static SnapshotStatus of(SnapshotFile file) throws IOException, InterruptedException {
        var hash = new CRC32C();
        long[] revision = {0};
        long[] rowCount = {0};
        for (Map.Entry<String, Page> bucket : file.reader().buckets().entrySet()) {
            hash.update(bucket.getKey().getBytes(UTF_8));
            file.reader().forEach(bucket.getValue(), _ -> {}, row -> {
                hash.update(row.key());
                hash.update(row.value());
                rowCount[0]++;
                if (bucket.getKey().equals(Buckets.KEY)) {
                    revision[0] = Buckets.revision(row.key());
                }
            });
        }
        return new SnapshotStatus(hash.getValue(), revision[0], rowCount[0], file.databaseBytes());
    }
}
