package io.e3fx.app.shell;

import io.e3fx.app.copyas.NativeSyntax;
import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.v2.KeyRequests;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.os.OperatingSystem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Example shell commands that write and read a key, short enough to type by hand. Stateless. */
final class QuickStartCommands {

    private static final String KEY = "hello";

    /** etcdctl's default endpoint. */
    private static final String DEFAULT_AUTHORITY = "127.0.0.1:2379";

    private QuickStartCommands() {}

    static List<String> lines(ApiVersion api, Endpoint member, OperatingSystem os) {
        return switch (api) {
            case V2 -> v2(new RequestText(member).on(os));
            case V3 ->
                v3(member).stream().map(line -> NativeSyntax.of(line, os)).toList();
        };
    }

    private static List<String> v3(Endpoint member) {
        String etcdctl = member.authority().equals(DEFAULT_AUTHORITY)
                ? "etcdctl "
                : "etcdctl --endpoints " + member.authority() + " ";
        String key = Base64.getEncoder().encodeToString(KEY.getBytes(StandardCharsets.UTF_8));
        return List.of(
                etcdctl + "put " + KEY + " world",
                etcdctl + "get " + KEY,
                "curl " + member + "/v3/kv/range -d '{\"key\":\"" + key + "\"}'");
    }

    private static List<String> v2(RequestText member) {
        return List.of(
                member.curl(KeyRequests.of(Write.put(TreePath.of("/" + KEY).key(), Bytes.of("world"), Ttl.NONE))),
                member.curl(KeyRequests.read(TreePath.of("/" + KEY))));
    }
}
