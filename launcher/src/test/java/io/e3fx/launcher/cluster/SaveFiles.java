package io.e3fx.launcher.cluster;

import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.AppliedCodec;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.State;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes files as {@code e3fx save} does, without a running member. */
public final class SaveFiles {

    private SaveFiles() {}

    /** Writes a file whose v3 keys have this many MiB of values. */
    public static void write(Path file, int mebibytes) throws IOException {
        write(file, mebibytes, mebibytes);
    }

    /** Spreads the values over this many keys. The others are their history. */
    public static void write(Path file, int mebibytes, int keyCount) throws IOException {
        V3Store store = V3Store.EMPTY;
        ByteString value = ByteString.owning(new byte[1 << 20]);
        for (int i = 0; i < mebibytes; i++) {
            store = store.apply(new V3Request.Put(ByteString.of("k" + i % keyCount), value, 0, Set.of()))
                    .next();
        }
        State base = empty();
        write(
                file,
                new State(
                        DataFormat.THREE,
                        base.membership(),
                        base.clusterVersion(),
                        base.marks(),
                        base.v2(),
                        store,
                        base.v3Auth()));
    }

    public static State empty() {
        return State.initial(Membership.initial(Map.of("etcd1", List.of(new MemberUrl("http://127.0.0.1:2380"))), "t"));
    }

    public static void write(Path file, State state) throws IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            AppliedCodec.write(new Applied(state, 1, 1), out);
        }
    }
}
