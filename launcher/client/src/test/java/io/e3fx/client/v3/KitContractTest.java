package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.TestKit;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs the client contract on the test kit. Also tests the client's paging, which needs many keys but no real server.
 */
class KitContractTest extends ClientContract {

    private final TestKit kit = new TestKit();

    /**
     * Runs each test in virtual time. The clock advances whenever the test blocks, even if the test waits without a
     * timeout.
     */
    @RegisterExtension
    final InvocationInterceptor inVirtualTime = new InvocationInterceptor() {
        @Override
        public void interceptTestMethod(
                Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            kit.clock().call(() -> {
                try {
                    return test.proceed();
                } catch (Throwable failure) {
                    throw new AssertionError(failure);
                }
            });
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            interceptTestMethod(test, method, context);
        }
    };

    @Override
    Servers create(Path folder) {
        return new KitServers(kit);
    }

    @Test
    void listingSkipsTheContentsOfSubdirectories() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        V3Client client = connect(options().withListener((_, _, _) -> requests.incrementAndGet()));
        for (int directory = 0; directory < 10; directory++) {
            for (int batch = 0; batch < 20; batch++) {
                TxnRequest.Builder many = TxnRequest.newBuilder();
                for (int i = 0; i < 100; i++) {
                    many.addSuccess(op("/many/" + directory + "/" + (batch * 100 + i), "x".repeat(100)));
                }
                var _ = client.calls().call(V3Method.TXN, many.build());
            }
        }
        requests.set(0);
        Children found = list(client, "/many");
        assertThat(found.names()).hasSize(10).allMatch(name -> name.endsWith("/"));
        assertThat(requests.get()).isLessThanOrEqualTo(20);
        assertThat(found.bytes).isLessThan(100_000);
        assertThat(list(client, "/many/3").nodes).hasSize(2000);
    }

    @Test
    void everyPageOfALargeDirectoryHasAPositiveLimit() throws Exception {
        fill(connect(), "/paged", 3000, "v");
        List<String> requests = new ArrayList<>();
        assertThat(withValues(recording(requests), "/paged")).hasSize(3000);
        // Require more than ten pages. A page limit that wrongly grew tenfold with each page would overflow only on the
        // eleventh.
        assertThat(requests)
                .filteredOn(body -> body.contains("range_end"))
                .hasSizeGreaterThan(10)
                .allMatch(body -> body.matches(".*\"limit\":\"(64|200)\".*"));
    }
}
