package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.messages.WatchRequest;
import io.e3fx.node.api.http.rpc.Rpc;
import java.time.Duration;
import java.util.List;

/**
 * etcd's Watch service.
 *
 * @param progressInterval see {@link WatchSettings}
 */
record WatchService(ServiceContext context, StoreFeed feed, Duration progressInterval) {

    Rpc<WatchRequest, Message> watch() {
        return Rpc.bidirectional(
                "/etcdserverpb.Watch/Watch",
                List.of("watch"),
                WatchRequest.getDefaultInstance(),
                call -> new WatcherStream(call, context, feed, progressInterval));
    }
}
