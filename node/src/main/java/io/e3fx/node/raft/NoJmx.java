package io.e3fx.node.raft;

import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;

/**
 * Keeps Ratis from Java's management beans while it starts. Ratis registers a bean that nobody reads; the first registration
 * has Java describe all that can be managed, down to the settings of the flight recorder: a tenth of a member's start. A tool
 * that connects later still finds Java's own beans. Must be public for Java to find it.
 */
public final class NoJmx extends MBeanServerBuilder {
    private static final String BUILDER = "javax.management.builder.initial";

    /** Begins; must be closed on the same thread, at once after the start. */
    static Start duringStart() {
        boolean isFree = System.getProperties().putIfAbsent(BUILDER, NoJmx.class.getName()) == null;
        return () -> {
            if (isFree) {
                System.clearProperty(BUILDER);
            }
        };
    }

    /** The start of Ratis; to be closed when it is over. */
    interface Start extends AutoCloseable {
        @Override
        void close();
    }

    /** Fails; Ratis notes that in its log, and goes on. */
    @Override
    public MBeanServer newMBeanServer(String defaultDomain, MBeanServer outer, MBeanServerDelegate delegate) {
        throw new IllegalStateException("JMX is disabled while a member starts");
    }
}
