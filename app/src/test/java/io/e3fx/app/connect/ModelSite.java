package io.e3fx.app.connect;

import io.e3fx.client.Credentials;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.util.List;
import java.util.Optional;

/** A cluster of {@link ConnectionModelTest}. Each password names its user and its cluster. */
final class ModelSite {

    static final String KEY = "/app/limit";
    static final List<String> USERS = List.of("root", "ada");

    final TestCluster cluster;
    final boolean needsLogin;
    private final String name;
    private int generation;
    private Optional<Hold> hold = Optional.empty();

    ModelSite(String name, TestCluster cluster, boolean needsLogin) {
        this.name = name;
        this.cluster = cluster;
        this.needsLogin = needsLogin;
        // With equal values and revisions, no guard stops a write that has reached the wrong cluster.
        cluster.put(KEY, "ten");
        cluster.putV2(KEY, "ten");
        if (needsLogin) {
            cluster.addUser("ada", "/app/");
            cluster.enableAuth();
            rotatePasswords();
        }
    }

    /** Returns the cluster whose address occurs in the text. */
    static ModelSite addressedBy(String text, List<ModelSite> sites) {
        return sites.stream()
                .filter(site -> site.cluster.endpoints().stream().anyMatch(each -> text.contains(each.authority())))
                .findFirst()
                .orElseThrow(() -> new AssertionError("names no cluster: " + text));
    }

    Credentials login(String user) {
        return new Credentials(user, user + "-" + name + "-" + generation);
    }

    void rotatePasswords() {
        generation++;
        USERS.forEach(user -> cluster.changePassword(user, login(user).password()));
    }

    /** Runs the action while the other cluster has this one's addresses. */
    void replaceWith(TestCluster other, Runnable action) {
        cluster.members().forEach(TestMember::kill);
        for (int i = 0; i < cluster.members().size(); i++) {
            other.members().get(i).listenAt(cluster.members().get(i).endpoint());
        }
        action.run();
        other.members().forEach(TestMember::kill);
        cluster.members().forEach(TestMember::start);
    }

    boolean isHeld() {
        return hold.isPresent();
    }

    void hold() {
        hold = hold.or(() -> Optional.of(cluster.traffic().holdResponses()));
    }

    void release() {
        hold.ifPresent(Hold::release);
        hold = Optional.empty();
    }

    @Override
    public String toString() {
        return name;
    }
}
