package io.e3fx.app.local;

import io.e3fx.app.page.WindowHost;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.ClusterMove;
import io.e3fx.launcher.cluster.ExtraFlags;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MemberQuota;
import io.e3fx.launcher.cluster.MovePorts;
import io.e3fx.launcher.cluster.StoppedCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.os.OperatingSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;

/** The dialogs that change the settings of an existing local cluster. They restart a running one. Confined to the FX thread. */
public record SettingsDialogs(
        LocalViewModel cluster, WindowHost host, WriteGate gate, Background background, Texts texts) {

    private record Input(Optional<MemberMemory> memory, List<String> flags, int firstPort, ClusterSpec access) {}

    public void showAll() {
        ClusterSettings stored = cluster.state().settings();
        int members = cluster.state().members().size();
        int currentPort = cluster.state().endpoints().getFirst().port();
        int preferredPort = cluster.state()
                .status()
                .map(status -> status.layout().firstPort())
                .orElse(currentPort);
        Input before = new Input(stored.memory(), stored.memberFlags(), preferredPort, ClusterSpec.ANY);
        PortField port = new PortField(OptionalInt.of(before.firstPort()), texts);
        MemoryField memory = new MemoryField(before.memory(), texts);
        FlagsField flags = new FlagsField(before.flags(), texts);
        ShareField share = new ShareField(stored, texts);
        Form form = new Form(host.window(), Icon.CLUSTER, texts, "clusterSettings", cluster.name())
                .add(memory)
                .add(flags)
                .add(port)
                .paragraph(temporaryPortHint(currentPort, preferredPort))
                .paragraph(moveHint())
                .add(share)
                .require(port.input(), () -> port.value(members).isPresent(), port.problem(members))
                .focusing(memory.input());
        InputCheck checking = new InputCheck(form, background, texts);
        offeringRestart(form, "clusterSettings").submit(done -> {
            Input input;
            try {
                input = new Input(
                        memory.value(),
                        flags.value(),
                        port.value(members).orElseThrow(),
                        share.applyTo(ClusterSpec.ANY));
            } catch (IllegalArgumentException _) {
                done.accept(Optional.of(texts.get("clusterMemory.invalid")));
                return;
            }
            if (input.equals(before) && !cluster.isStopped()) {
                form.close();
                host.toast(texts.get("clusterSettings.unchanged"));
                return;
            }
            checking.run(
                    () -> check(input, List.of(preferredPort, currentPort)),
                    store -> configure(changes(before, input), store, done),
                    problem -> done.accept(Optional.of(problem)));
        });
    }

    /** Names the settings that differ. It omits the values of flags, which may be secret. */
    private String changes(Input before, Input now) {
        List<String> changes = new ArrayList<>();
        if (!now.memory().equals(before.memory())) {
            String size = now.memory().map(String::valueOf).orElseGet(() -> texts.get("clusterMemory.default"));
            changes.add(texts.get("localLog.memory", size));
        }
        Stream.concat(before.flags().stream(), now.flags().stream())
                .filter(flag -> before.flags().contains(flag) != now.flags().contains(flag))
                .map(flag -> flag.split("=", 2)[0])
                .distinct()
                .forEach(name -> changes.add(texts.get("localLog.flag", name)));
        if (now.firstPort() != before.firstPort()) {
            changes.add(texts.get("localLog.port", Integer.toString(now.firstPort())));
        }
        if (!now.access().equals(before.access())) {
            changes.add(sharing(now.access()));
        }
        return String.join("; ", changes);
    }

    private String sharing(ClusterSpec access) {
        return texts.get(access.equals(ClusterSpec.ANY.shared()) ? "localLog.share" : "unshareCluster.action");
    }

    /** Runs before the members stop, so that a typing error interrupts no client. */
    private ClusterControl.Work check(Input input, List<Integer> ownPorts)
            throws ClusterException, InterruptedException {
        KnownCluster known = new KnownCluster(cluster.folder());
        var _ = ExtraFlags.check(input.flags());
        MemberQuota.of(input.memory(), input.flags()).requireKeepsData(known);
        if (!ownPorts.contains(input.firstPort())) {
            ClusterMove.check(known, input.firstPort());
        }
        return () ->
                new StoppedCluster(known).configure(input.memory(), input.flags(), input.firstPort(), input.access());
    }

    private String temporaryPortHint(int currentPort, int preferredPort) {
        if (currentPort == preferredPort) {
            return "";
        }
        return texts.get("clusterPort.temporary", Integer.toString(currentPort), Integer.toString(preferredPort));
    }

    private String moveHint() {
        return texts.get("moveCluster.shells", ClusterName.commandLine("env", cluster.name()));
    }

    /** Asks for another first port, moves the cluster there, and then runs {@code moved}. */
    public void move(Runnable moved) {
        background.run(() -> MovePorts.freeFirstPort(cluster.folder()), free -> {
            int members = cluster.state().members().size();
            PortField port = new PortField(free, texts);
            new Form(host.window(), Icon.CLUSTER, texts, "moveCluster", cluster.name())
                    .add(port)
                    .paragraph(moveHint())
                    .focusing(port.input())
                    .require(port.input(), () -> port.value(members).isPresent(), port.problem(members))
                    .submit(done -> cluster.move(port.value(members).orElseThrow(), problem -> {
                        done.accept(problem);
                        if (problem.isEmpty()) {
                            moved.run();
                        }
                    }));
        });
    }

    /** Shows the network address, or offers to share a cluster that has none. */
    public void share() {
        if (cluster.isSetToShare()) {
            new SharedAddress(cluster, host, texts).show();
        } else {
            changeAccess("shareCluster", ShareField.effect(OperatingSystem.current(), texts), ClusterSpec.ANY.shared());
        }
    }

    public void stopSharing() {
        boolean hasAuth = cluster.state().settings().security().auth();
        changeAccess("unshareCluster", hasAuth ? texts.get("share.keepsAuth") : "", ClusterSpec.ANY.unshared());
    }

    private void changeAccess(String name, String effect, ClusterSpec access) {
        KnownCluster known = new KnownCluster(cluster.folder());
        Form form = new Form(host.window(), Icon.CONNECT, texts, name, cluster.name())
                .paragraph(effect)
                .withoutDefaultButton()
                .focusingCancel();
        offeringRestart(form, name)
                .submit(done ->
                        configure(sharing(access), () -> new StoppedCluster(known).configureAccess(access), done));
    }

    private void configure(String changes, ClusterControl.Work store, Consumer<Optional<String>> done) {
        cluster.configure(store, cluster.log().begin(changes).andThen(done));
    }

    private Form offeringRestart(Form form, String name) {
        ObservableValue<Boolean> restarts = cluster.observe(model -> !model.isStopped());
        boolean endsOwner = cluster.state() instanceof LocalState.Present present && present.endsWithOtherProcess();
        String effect =
                texts.join(texts.get("moveCluster.sentence"), endsOwner ? texts.get("clusterSettings.endsOwner") : "");
        return form.writing(gate, Impact.NO_KEY)
                .add(Nodes.shownWhen(RequestDialog.message(effect), restarts))
                .labelledBy(restarts.map(isRestart -> texts.get(name + (isRestart ? ".restart" : ".action"))));
    }
}
