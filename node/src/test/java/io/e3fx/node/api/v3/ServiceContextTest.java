package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.rpc.Responder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ServiceContextTest {
    @Test
    void handlerExceptionReturnsInternalError() {
        List<CallStatus> statuses = new ArrayList<>();
        Responder<String> responder = new Responder<>() {
            @Override
            public void send(String message) {
                statuses.add(CallStatus.OK);
            }

            @Override
            public void reject(CallStatus status) {
                statuses.add(status);
            }
        };
        CompletableFuture<String> result = new CompletableFuture<>();
        ServiceContext.whenDone(responder, result, _ -> {
            throw new IllegalStateException("thrown by the test");
        });

        result.complete("done");

        assertThat(statuses).containsExactly(new CallStatus(StatusCode.INTERNAL, "internal error"));
    }
}
