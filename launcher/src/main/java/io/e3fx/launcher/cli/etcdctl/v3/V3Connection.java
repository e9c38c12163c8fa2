package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.Message;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import java.util.List;
import java.util.Optional;

/** The connection that an {@link EmbeddedCommand} uses instead of its connection flags. */
public interface V3Connection {

    /** An endpoint as the output names it, and the ID of the member that must be reached there, if any. */
    record Target(String url, Optional<String> memberId) {
        public Target(String url) {
            this(url, Optional.empty());
        }

        public Endpoint at(Endpoint address) {
            return memberId.map(address::toMember).orElse(address);
        }

        @Override
        public String toString() {
            return url;
        }
    }

    /** Returns one endpoint per member if {@code isCluster} is set, and otherwise the configured endpoints. */
    List<Target> endpoints(boolean isCluster);

    /** Sends a request to one of the {@link #endpoints}, or to any member if {@code endpoint} is empty. */
    <A extends Message> A send(Optional<Target> endpoint, V3Method<A> method, Message request)
            throws EtcdException, InterruptedException;

    /** Returns the calls on which a long-running command may send this request, and repeat it. */
    V3Calls callsFor(V3Method<?> method, Message request) throws InterruptedException;
}
