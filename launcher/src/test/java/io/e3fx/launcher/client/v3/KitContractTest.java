package io.e3fx.launcher.client.v3;

import io.e3fx.testkit.TestKit;
import java.lang.reflect.Method;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;

class KitContractTest extends ClientContract {

    private final TestKit kit = new TestKit();

    /** Lets time pass whenever a test blocks, even without a timeout. */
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
}
