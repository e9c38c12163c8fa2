package io.e3fx.app.shell;

import io.e3fx.app.copyas.ApiRequests;
import io.e3fx.app.copyas.RequestText;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.http.RawRequest;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.TreePath;
import java.util.List;

/** Example shell commands that write and read a key. Stateless. */
final class QuickStartCommands {

    private QuickStartCommands() {}

    static List<String> lines(ApiVersion api, RequestText member) {
        ApiRequests requests = new ApiRequests(api);
        TreePath key = TreePath.of(api == ApiVersion.V2 ? "/hello" : "hello");
        RawRequest put =
                requests.of(Write.put(key.key(), Bytes.of("world"), Ttl.NONE)).orElseThrow();
        RawRequest get = requests.read(key);
        return switch (api) {
            case V2 -> List.of(member.curl(put), member.curl(get));
            case V3 ->
                List.of(member.etcdctl(put).orElseThrow(), member.etcdctl(get).orElseThrow(), member.curl(get));
        };
    }
}
