package io.e3fx.app.connect;

import io.e3fx.app.paste.ConnectionOption;
import java.util.Map;

/** Where a Kubernetes distribution keeps etcd's client certificates on a control plane node. */
enum Preset {
    KUBEADM("kubeadm", "/etc/kubernetes/pki/etcd/", "ca", "healthcheck-client"),
    K3S("k3s", "/var/lib/rancher/k3s/server/tls/etcd/", "server-ca", "client"),
    RKE2("RKE2", "/var/lib/rancher/rke2/server/tls/etcd/", "server-ca", "client");

    static final String METRICS_URL = "http://127.0.0.1:2381";

    final String title;
    private final String ca;
    private final String client;

    Preset(String title, String directory, String ca, String client) {
        this.title = title;
        this.ca = directory + ca;
        this.client = directory + client;
    }

    Map<ConnectionOption, String> options() {
        return Map.of(
                ConnectionOption.ENDPOINTS,
                "https://127.0.0.1:2379",
                ConnectionOption.CACERT,
                ca + ".crt",
                ConnectionOption.CERT,
                client + ".crt",
                ConnectionOption.KEY,
                client + ".key");
    }
}
