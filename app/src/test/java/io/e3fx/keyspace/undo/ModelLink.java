package io.e3fx.keyspace.undo;

import com.google.protobuf.Message;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.v3.rpc.GrpcException;
import io.e3fx.client.v3.rpc.InterceptedTransport;
import io.e3fx.client.v3.rpc.InterceptedTransport.Send;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.tree.V3Tree;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.IntConsumer;

/**
 * A connection that fails at a chosen transaction, and stays down until it is restored. Unlike a TCP proxy, it knows when
 * the member has processed a late request. Thread-safe.
 */
final class ModelLink implements InterceptedTransport.Interceptor, AutoCloseable {

    enum Fault {
        NONE,
        LOSE_REQUEST,
        LOSE_RESPONSE,
        /** The request is held until {@link ModelLink#deliver}. */
        DELAY_REQUEST,
        /** The link fails right after the response. */
        CUT_AFTERWARDS
    }

    private final V3Calls calls;
    private final List<Send<?>> held = new ArrayList<>();
    private final Queue<Fault> faults = new ArrayDeque<>();
    private IntConsumer beforeWrite = _ -> {};
    private int writeCount;
    private volatile boolean isDown;

    ModelLink(String url, ClientOptions options) {
        calls = new V3Calls(Endpoint.parseList(url), options, new InterceptedTransport(options, this));
    }

    KeyAccess keys() {
        return new V3Tree(calls);
    }

    boolean isDown() {
        return isDown;
    }

    /** Runs an action before each transaction that writes while the link is up. They are numbered from 0. */
    synchronized void beforeWrite(IntConsumer action) {
        beforeWrite = action;
        writeCount = 0;
    }

    /** Sets the faults of the next transaction, and of those that are in flight with it. */
    synchronized void fail(Fault... next) {
        faults.addAll(List.of(next));
    }

    synchronized void restore() {
        isDown = false;
        faults.clear();
        beforeWrite(_ -> {});
    }

    synchronized boolean holdsRequests() {
        return !held.isEmpty();
    }

    /** Delivers the delayed requests, and waits until the member has processed them. */
    synchronized void deliver() {
        held.forEach(ModelLink::sendUnanswered);
        held.clear();
    }

    @Override
    public <A> A intercept(Message request, Send<A> call) throws IOException, GrpcException, InterruptedException {
        if (request instanceof TxnRequest txn && !txn.getSuccessList().stream().allMatch(RequestOp::hasRequestRange)) {
            return write(call);
        }
        return sendIfUp(call);
    }

    private <A> A sendIfUp(Send<A> call) throws IOException, GrpcException, InterruptedException {
        if (isDown) {
            throw new NotSentException("the link is down", new ConnectException());
        }
        return call.send();
    }

    private synchronized <A> A write(Send<A> call) throws IOException, GrpcException, InterruptedException {
        if (!isDown) {
            beforeWrite.accept(writeCount++);
        }
        Fault fault = faults.isEmpty() ? Fault.NONE : faults.remove();
        isDown |= fault != Fault.NONE;
        switch (fault) {
            case NONE -> {
                return sendIfUp(call);
            }
            case CUT_AFTERWARDS -> {
                return call.send();
            }
            case LOSE_REQUEST -> {}
            case LOSE_RESPONSE -> sendUnanswered(call);
            case DELAY_REQUEST -> held.add(call);
        }
        throw new IOException("the connection was reset");
    }

    private static void sendUnanswered(Send<?> call) {
        try {
            var _ = call.send();
        } catch (GrpcException _) {
            // The rejection is lost like any other response.
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        calls.close();
    }
}
