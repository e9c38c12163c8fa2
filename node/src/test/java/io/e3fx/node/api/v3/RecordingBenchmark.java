package io.e3fx.node.api.v3;

import com.google.protobuf.ByteString;
import io.e3fx.messages.RangeRequest;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.stats.ClientStats;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/**
 * Prints the CPU time that the per-client statistics add to a call, for comparison with a member's CPU time per
 * request. Each round takes {@code e3fx.benchmark.millis} per variant.
 */
class RecordingBenchmark {
    private static final long ROUND_NANOS = Long.getLong("e3fx.benchmark.millis", 300) * 1_000_000;
    private static final RangeRequest REQUEST =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("/key")).build();

    private record FakeCall(InetSocketAddress remote, Optional<String> certificateUser, Executor pool) implements Call {
        @Override
        public ClientStats.Origin origin() {
            return ClientStats.Origin.of(remote, "grpc-go/1.71.1");
        }

        @Override
        public Optional<String> metadata(String name) {
            return Optional.empty();
        }

        @Override
        public void wakeUp() {}
    }

    @Test
    void measuresCpuTimeThatClientStatisticsAddPerCall() {
        Rpc<RangeRequest, RangeRequest> echo =
                Rpc.unary("/KV/Range", List.of(), REQUEST, (_, request, responder) -> responder.send(request));
        var recorded =
                RecordedStream.wrap(echo, new ServedMethods().member.stats().clients());
        for (int round = 0; round < 6; round++) {
            System.out.printf("plain %d ns, recorded %d ns%n", nanosPerCall(echo), nanosPerCall(recorded));
        }
    }

    private static long nanosPerCall(Rpc<RangeRequest, RangeRequest> method) {
        Call call = new FakeCall(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), Optional.empty(), Runnable::run);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long cpuNanos = threads.getCurrentThreadCpuTime();
        long calls = 1;
        for (long start = System.nanoTime(); System.nanoTime() - start < ROUND_NANOS; calls++) {
            var stream = method.opener().open(call);
            stream.receive(REQUEST);
            stream.onHalfClose();
            var _ = stream.next();
            stream.onSend(100);
            stream.onEnd(CallStatus.OK);
            stream.close();
        }
        return (threads.getCurrentThreadCpuTime() - cpuNanos) / calls;
    }
}
