package io.e3fx.node.raft;

import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;

/**
 * Disables JMX while Ratis starts. Ratis registers an unused MBean, and the first registration initializes all platform
 * MBeans, which takes a tenth of a member's startup time. Tools that connect later still see the platform MBeans.
 * Public because the JDK instantiates it reflectively.
 */
public final class NoJmx extends MBeanServerBuilder {
    private static final String BUILDER = "javax.management.builder.initial";

    /** Disables JMX until the returned scope is closed. Close it on the same thread, right after Ratis has started. */
    static Start duringStart() {
        boolean isFree = System.getProperties().putIfAbsent(BUILDER, NoJmx.class.getName()) == null;
        return () -> {
            if (isFree) {
                System.clearProperty(BUILDER);
            }
        };
    }

    /** The scope in which JMX is disabled. */
    interface Start extends AutoCloseable {
        @Override
        void close();
    }

    /** Always throws; Ratis logs the failure and continues. */
    @Override
    public MBeanServer newMBeanServer(String defaultDomain, MBeanServer outer, MBeanServerDelegate delegate) {
        throw new IllegalStateException("JMX is disabled while a member starts");
    }
}
