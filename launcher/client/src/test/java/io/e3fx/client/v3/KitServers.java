package io.e3fx.client.v3;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.util.List;

/** A cluster in the test kit. Closing this object closes the kit. */
final class KitServers extends Servers {

    private final TestKit kit;
    private TestCluster cluster;

    KitServers(TestKit kit) {
        super(kit.options());
        this.kit = kit;
    }

    @Override
    List<Endpoint> launch(int size) {
        cluster = kit.cluster(size);
        return cluster.endpoints();
    }

    @Override
    Endpoint addLearner() {
        return cluster.addLearner().endpoint();
    }

    @Override
    void destroy(Endpoint member) {
        cluster.members().get(cluster.endpoints().indexOf(member)).kill();
    }

    @Override
    public void close() {
        super.close();
        kit.close();
    }
}
