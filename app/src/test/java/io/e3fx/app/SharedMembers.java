package io.e3fx.app;

import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** One member of each kind for all tests of a class, started on first use. */
public final class SharedMembers implements AutoCloseable {

    public enum Kind {
        OURS,
        ETCD
    }

    private final Path folder;
    private final Map<Kind, OneMember> members = new EnumMap<>(Kind.class);

    public SharedMembers(Path folder) {
        this.folder = folder;
    }

    public List<Endpoint> endpoints(Kind kind) throws IOException, InterruptedException {
        if (!members.containsKey(kind)) {
            Path own = folder.resolve(kind.name());
            members.put(kind, kind == Kind.OURS ? OneMember.ofOursWith(own, "--bcrypt-cost=4") : OneMember.ofEtcd(own));
        }
        return Endpoint.parseList(members.get(kind).awaitReady().url());
    }

    @Override
    public void close() {
        members.values().forEach(OneMember::close);
    }
}
