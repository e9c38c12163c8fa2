package io.e3fx.launcher.client.v3;

import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.Reply;
import io.e3fx.launcher.client.Write;
import io.e3fx.messages.Compare;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import java.util.Optional;

/** Handles directory writes in v3. A directory is only a prefix, so at most its e3w marker key changes. Immutable. */
final class DirectoryWrites {

    private final V3Calls calls;

    DirectoryWrites(V3Calls calls) {
        this.calls = calls;
    }

    static RefusedException noTtl(V3Calls calls, Key directory) {
        return GrpcErrors.inWords(
                "the v3 API supports a TTL only on keys, not on the directory " + directory,
                calls.rotation().endpoints().getFirst());
    }

    Reply<Event> write(Write write) throws EtcdException, InterruptedException {
        Key directory = write.key();
        if (write.ttl().time().isPresent()) {
            throw noTtl(calls, directory);
        }
        boolean isDelete = write instanceof Write.DeleteDirectory;
        Reply<RangeResponse> reply = calls.ask(V3Method.RANGE, isDelete ? firstKey(directory) : calls.question());
        long revision = reply.etcdIndex().orElse(0);
        if (isDelete) {
            if (reply.value().getKvsCount() > 0) {
                throw GrpcErrors.refused(
                        ErrorCode.DIRECTORY_NOT_EMPTY, "Directory not empty", directory, revision, reply.endpoint());
            }
            unmark(directory);
        }
        Action action = isDelete ? Action.DELETE : Action.CREATE;
        return reply.map(_ -> new Event(action, Pairs.directory(directory, revision), Optional.empty()));
    }

    private void unmark(Key directory) throws EtcdException, InterruptedException {
        for (ByteRange own : calls.readableOf(ByteRange.only(Pairs.bytes(directory.bytes())))) {
            RangeRequest request = RangeRequest.newBuilder().setKey(own.key()).build();
            for (KeyValue pair : calls.ask(V3Method.RANGE, request).value().getKvsList()) {
                if (Pairs.isDirectory(pair)) {
                    var _ = calls.ask(V3Method.TXN, delete(pair));
                }
            }
        }
    }

    private static TxnRequest delete(KeyValue mark) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(mark.getKey())
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(mark.getModRevision()))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(mark.getKey())))
                .build();
    }

    private static RangeRequest firstKey(Key directory) {
        return RangeReader.request(ByteRange.below(Pairs.bytes(directory.prefix())))
                .setLimit(1)
                .setKeysOnly(true)
                .build();
    }
}
