package io.e3fx.app.copyas;

import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.TreePath;
import io.e3fx.launcher.cli.eject.Shell;
import java.util.List;
import java.util.stream.Stream;

/** Example shell commands that write and read a key. */
public enum QuickStartCommands {
    ETCDCTL(RequestText.Program.ETCDCTL, ApiVersion.V3),
    CURL_V3(RequestText.Program.CURL, ApiVersion.V3),
    CURL_V2(RequestText.Program.CURL, ApiVersion.V2);

    private final RequestText.Program program;
    private final ApiVersion api;

    QuickStartCommands(RequestText.Program program, ApiVersion api) {
        this.program = program;
        this.api = api;
    }

    /** Returns the shortest example that writes to the connection's keyspace. */
    public static QuickStartCommands of(ConnectionSettings access) {
        return access.api() == ApiVersion.V2 ? CURL_V2 : ETCDCTL;
    }

    /** Whether a local cluster serves the example's API. It can disable only v2. */
    public boolean isServed(KeyCounts counts) {
        return api == ApiVersion.V3 || counts.serves(api);
    }

    /**
     * Returns the line that points a shell's later commands at a local cluster, in this example's API. It also names the
     * default cluster, because an earlier such line may have selected another.
     */
    public String envLine(RequestText member, String localCluster) {
        Shell shell = member.os().isWindows() ? Shell.POWERSHELL : Shell.SH;
        List<String> env = switch (api) {
            case V2 -> member.programs().e3fx("env", localCluster, "--api", "2");
            case V3 -> member.programs().e3fx("env", localCluster);
        };
        return shell.evaluate(shell.line(env));
    }

    /** Returns the write, and then the read. */
    public List<String> lines(RequestText member) {
        ApiRequests requests = new ApiRequests(api);
        TreePath key = TreePath.of(api == ApiVersion.V2 ? "/hello" : "hello");
        Request put =
                requests.of(Write.put(key.key(), Bytes.of("world"), Ttl.NONE)).orElseThrow();
        return Stream.of(put, requests.read(key))
                .map(request -> member.line(program, request).orElseThrow())
                .toList();
    }
}
