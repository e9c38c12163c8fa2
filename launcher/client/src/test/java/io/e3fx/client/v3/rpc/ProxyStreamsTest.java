package io.e3fx.client.v3.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.Untimed;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.http2.ErrorCode;
import org.eclipse.jetty.http2.HTTP2Session;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.api.Stream;
import org.eclipse.jetty.http2.api.server.ServerSessionListener;
import org.eclipse.jetty.http2.frames.DataFrame;
import org.eclipse.jetty.http2.frames.Frame;
import org.eclipse.jetty.http2.frames.GoAwayFrame;
import org.eclipse.jetty.http2.frames.HeadersFrame;
import org.eclipse.jetty.http2.frames.ResetFrame;
import org.eclipse.jetty.http2.frames.SettingsFrame;
import org.eclipse.jetty.http2.server.RawHTTP2ServerConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProxyStreamsTest {
    enum Fault {
        REFUSE,
        GO_AWAY,
        DISCONNECT
    }

    private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
    private final AtomicInteger received = new AtomicInteger();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger resets = new AtomicInteger();
    private final Server proxy = new Server();
    private final CountDownLatch firstReset = new CountDownLatch(1);
    private volatile boolean respondsEarly;
    private V3Calls calls;

    @BeforeEach
    void start() throws Exception {
        ServerConnector port = new ServerConnector(proxy, new RawHTTP2ServerConnectionFactory(new Listener()));
        port.setHost("127.0.0.1");
        proxy.addConnector(port);
        proxy.start();
        calls = new V3Calls(Endpoint.parseList("127.0.0.1:" + port.getLocalPort()), Untimed.options());
    }

    @AfterEach
    void stop() throws Exception {
        calls.close();
        proxy.stop();
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSE", "GO_AWAY"})
    void resendsWriteThatWasNotProcessed(Fault fault) throws Exception {
        faults.add(fault);
        write();
        assertThat(received).hasValue(2);
    }

    @Test
    void reportsEndlessRefusalsAsNotSent() {
        faults.addAll(Collections.nCopies(100, Fault.REFUSE));
        assertThatThrownBy(this::write).isInstanceOf(UnavailableException.class);
        assertThat(received).hasValue(ResendingCall.MAX_REFUSALS);
    }

    @Test
    void neverResendsWriteWhoseResponseWasLost() {
        faults.add(Fault.DISCONNECT);
        assertThatThrownBy(this::write).isInstanceOf(OutcomeUnknownException.class);
        assertThat(received).hasValue(1);
    }

    @Test
    void resendsReadWhoseResponseWasLost() throws Exception {
        faults.add(Fault.DISCONNECT);
        calls.call(V3Method.STATUS, StatusRequest.getDefaultInstance());
        assertThat(received).hasValue(2);
    }

    @Test
    void identityProbesWaitForFreeStreams() throws Exception {
        Endpoint member = calls.rotation().endpoints().getFirst().toMember("0");
        calls.via(member).call(V3Method.STATUS, StatusRequest.getDefaultInstance());
        assertThat(received).hasValueGreaterThan(64);
        assertThat(connections).hasValue(1);
        assertThat(resets).hasValue(0);
    }

    @Test
    void resetsStreamWhoseRequestTheServerNeverReads() throws Exception {
        respondsEarly = true;
        TxnRequest.Builder large = TxnRequest.newBuilder();
        large.addSuccessBuilder().getRequestPutBuilder().setValue(ByteString.copyFrom(new byte[1 << 20]));

        calls.call(V3Method.TXN, large.build());

        // The limit is below every idle timeout.
        assertThat(firstReset.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(connections).hasValue(1);
    }

    private void write() throws Exception {
        calls.call(V3Method.TXN, TxnRequest.getDefaultInstance());
    }

    /** Announces a limit of two streams, and responds with the next fault or else an empty message. */
    private final class Listener implements ServerSessionListener {
        @Override
        public Map<Integer, Integer> onPreface(Session session) {
            connections.incrementAndGet();
            var _ = ((HTTP2Session) session).addEventListener(new HTTP2Session.FrameListener() {
                @Override
                public void onIncomingFrame(Session source, Frame frame) {
                    if (frame instanceof ResetFrame) {
                        resets.incrementAndGet();
                        firstReset.countDown();
                    }
                }
            });
            return Map.of(SettingsFrame.MAX_CONCURRENT_STREAMS, 2);
        }

        @Override
        public Stream.Listener onNewStream(Stream stream, HeadersFrame frame) {
            // Only the client enforces the limit, because this server counts a stream for a moment after its end.
            ((HTTP2Session) stream.getSession()).setMaxRemoteStreams(-1);
            received.incrementAndGet();
            if (respondsEarly) {
                respond(stream);
                return new Stream.Listener() {
                    @Override
                    public void onDataAvailable(Stream request) {}
                };
            }
            stream.demand();
            return new Stream.Listener() {
                @Override
                public void onDataAvailable(Stream request) {
                    Stream.Data data = request.readData();
                    if (data != null) {
                        data.release();
                    }
                    if (data != null && data.frame().isEndStream()) {
                        respond(request);
                    } else {
                        request.demand();
                    }
                }
            };
        }

        private void respond(Stream stream) {
            var socket = ((HTTP2Session) stream.getSession()).getEndPoint();
            int id = stream.getId();
            switch (faults.poll()) {
                case REFUSE -> stream.reset(new ResetFrame(id, ErrorCode.REFUSED_STREAM_ERROR.code), Callback.NOOP);
                case GO_AWAY ->
                    ((HTTP2Session) stream.getSession())
                            .goAway(new GoAwayFrame(0, ErrorCode.NO_ERROR.code, null), Callback.NOOP);
                case DISCONNECT -> socket.shutdownOutput();
                case null -> {
                    HttpFields fields = HttpFields.build()
                            .put("content-type", "application/grpc")
                            .put("grpc-status", "0");
                    var head = new MetaData.Response(200, null, HttpVersion.HTTP_2, fields);
                    var message = new DataFrame(id, ByteBuffer.allocate(5), true);
                    stream.headers(
                            new HeadersFrame(id, head, null, false),
                            Callback.from(() -> stream.data(message, Callback.NOOP)));
                }
            }
        }
    }
}
