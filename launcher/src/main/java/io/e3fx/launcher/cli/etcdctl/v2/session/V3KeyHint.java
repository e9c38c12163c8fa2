package io.e3fx.launcher.cli.etcdctl.v2.session;

import com.google.protobuf.ByteString;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.RangeRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tells the user when a key that a v2 command did not find exists in the v3 keyspace. */
final class V3KeyHint {

    private V3KeyHint() {}

    /**
     * Returns a hint if a key that v2 did not find exists in v3 on the same member. Returns empty if the failure is not
     * "key not found", or if v3 cannot be read.
     */
    static Optional<String> of(EtcdException failure, String key, ClientOptions options) throws InterruptedException {
        if (!(failure instanceof RejectedException rejected) || !rejected.is(Reason.NOT_FOUND)) {
            return Optional.empty();
        }
        // Do not log this call: --debug prints curl commands, and a gRPC call has no curl equivalent.
        try (V3Client client =
                new V3Client(List.of(rejected.endpoint().orElseThrow()), options.withListener((_, _, _) -> {}))) {
            // Try both spellings: foo and /foo are the same key in v2, but different keys in v3.
            for (String name : List.of(key, key.startsWith("/") ? key.substring(1) : "/" + key)) {
                if (exists(client, name, /* isSerializable= */ true)) {
                    return Optional.of("Hint: '" + name + "' exists as a v3 key, and this command uses the v2 API."
                            + " For v3, set ETCDCTL_API=3, omit -C, and use get, put or del.");
                }
            }
            return Optional.empty();
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }

    /** Whether exactly this v3 key exists. False if v3 cannot be read. */
    static boolean exists(Endpoint member, String key, CtlSession session, boolean isSerializable)
            throws InterruptedException {
        Set<Endpoint> candidates = new LinkedHashSet<>(List.of(member));
        candidates.addAll(session.client().endpoints());
        ClientOptions options = session.options().withListener((_, _, _) -> {});
        for (Endpoint candidate : candidates) {
            try (V3Client client = new V3Client(List.of(candidate), options)) {
                return exists(client, key, isSerializable);
            } catch (EtcdException failure) {
                // A learner serves v2, but no linearizable v3 read. Other failures would only repeat.
                if (!failure.isFromLearner()) {
                    return false;
                }
            }
        }
        return false;
    }

    private static boolean exists(V3Client client, String key, boolean isSerializable)
            throws EtcdException, InterruptedException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setCountOnly(true)
                .setSerializable(isSerializable)
                .build();
        return client.calls().call(V3Method.RANGE, request).value().getCount() > 0;
    }
}
