package io.e3fx.client.v3.rpc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.RejectedException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.Untimed;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;

class ProxyRejectionTest {

    /** nginx limits a request to 1 MiB by default, which is less than etcd's limit. */
    @Test
    void writeThatIsTooLargeForProxyIsRejectedInsteadOfUnknown() throws Exception {
        Server proxy = new Server();
        ServerConnector port = new ServerConnector(proxy, new HTTP2CServerConnectionFactory(new HttpConfiguration()));
        port.setHost("127.0.0.1");
        proxy.addConnector(port);
        proxy.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                response.setStatus(413);
                Content.Source.consumeAll(request, callback);
                return true;
            }
        });
        proxy.start();
        V3Calls calls = new V3Calls(Endpoint.parseList("127.0.0.1:" + port.getLocalPort()), Untimed.options());
        try {
            assertThatThrownBy(() -> calls.call(V3Method.TXN, TxnRequest.getDefaultInstance()))
                    .isInstanceOf(RejectedException.class)
                    .hasMessageContaining("request is too large");
        } finally {
            calls.close();
            proxy.stop();
        }
    }
}
