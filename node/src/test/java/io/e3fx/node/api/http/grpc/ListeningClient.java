package io.e3fx.node.api.http.grpc;

import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/** A client call that reads a response only when the test requests one. */
public final class ListeningClient<Q, R> extends ClientCall.Listener<R> {
    private final ClientCall<Q, R> call;
    private final BlockingQueue<R> responses = new LinkedBlockingQueue<>();
    private final CompletableFuture<Status> end = new CompletableFuture<>();

    public ListeningClient(GrpcClient client, MethodDescriptor<Q, R> method) {
        this(client, method, Map.of());
    }

    public ListeningClient(GrpcClient client, MethodDescriptor<Q, R> method, Map<String, String> metadata) {
        call = client.call(method, CallOptions.DEFAULT.withWaitForReady());
        Metadata headers = new Metadata();
        metadata.forEach((name, value) -> headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
        call.start(this, headers);
    }

    public void send(Q request) {
        call.sendMessage(request);
    }

    public void halfClose() {
        call.halfClose();
    }

    public void cancel() {
        call.cancel("the test has enough", null);
    }

    public R next() throws InterruptedException {
        call.request(1);
        R response = responses.poll(20, TimeUnit.SECONDS);
        if (response == null) {
            throw new AssertionError("no answer; the end: " + end);
        }
        return response;
    }

    public Status end() throws Exception {
        call.request(1);
        return end.get(20, TimeUnit.SECONDS);
    }

    @Override
    public void onMessage(R message) {
        responses.add(message);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        end.complete(status);
    }
}
