package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.ports.PortReservation;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class NewClusterWindowTest extends KitWindow {
    @Test
    void staysOpenWhileTheSnapshotIsInvalid() throws Exception {
        driver.choose(AppCommand.NEW_LOCAL);
        driver.enter(
                "#new-cluster-from",
                Files.writeString(home.resolve("text.db"), "text").toString());
        driver.click("#dialog-action");

        driver.expect("the error", () -> driver.isUsable("#new-cluster-from-problem"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    @Test
    void rejectsATypedPortOfAStoppedCluster() throws Exception {
        ClusterHome clusters = new ClusterHome(home);
        try (PortReservation ports = PortReservation.acquire()) {
            int taken = ports.basePort() + 10;
            LocalClusterControl.create(clusters.folder("demo"), ClusterSpec.of(1, taken));
            driver.choose(AppCommand.NEW_LOCAL);
            driver.enter("#cluster-port", Integer.toString(ports.basePort()));
            driver.click("#dialog-action");

            driver.expect("the error", () -> driver.showsPartly("Port " + taken + " is in use or belongs to another"));
            assertThat(clusters.cluster("default").exists()).isFalse();
        }
    }

    @Test
    void sharingWithoutAClusterOffersANewSharedOne() {
        driver.choose(AppCommand.SHARE_LOCAL);

        driver.expect("the choice", () -> driver.isUsable("#new-cluster-name") && driver.showsPartly("Docker Desktop"));
    }

    @Test
    void settingsMoveAStoppedCluster() throws Throwable {
        KnownCluster cluster = new ClusterHome(home).cluster("demo");
        try (PortReservation ports = PortReservation.acquire()) {
            LocalClusterControl.create(cluster.folder(), ClusterSpec.of(3, ports.basePort()));
            restart(() -> {});
            driver.click("#menu-local-demo");
            driver.click("#settings-local-demo");
            driver.expect("the advice", () -> driver.showsPartly("e3fx env demo"));
            driver.enter("#cluster-port", "80");
            driver.click("#dialog-action");
            driver.expect("the error", () -> driver.showsPartly("Enter a port from 1024 to 65514"));

            int first = ports.basePort() + 50;
            driver.enter("#cluster-port", Integer.toString(first));
            driver.click("#dialog-action");
            driver.expect("the new ports", () -> driver.shows("127.0.0.1:" + first));
            assertThat(cluster.readStatus().layout().endpoints().get(1).port()).isEqualTo(first + 10);
        }
    }

    @Test
    void savingAnotherSettingLeavesATemporaryPortTemporary() throws Throwable {
        ClusterFiles files = new ClusterFiles(new ClusterHome(home).folder("demo"));
        Files.createDirectories(files.folder());
        ClusterRecord.Entry shifted = new ClusterRecord.Entry(
                "etcd1", new MemberPorts(4011, 4002), 4001, MemberLayout.Origin.INITIAL, Optional.empty());
        files.save(new ClusterRecord(List.of(shifted), OptionalInt.empty(), ClusterSettings.NONE));
        restart(() -> {});
        driver.click("#menu-local-demo");
        driver.click("#settings-local-demo");
        driver.enter("#cluster-memory", "512m");
        boolean namesBothPorts = driver.showsPartly("uses port 4011 until port 4001 is free");
        driver.click("#dialog-action");

        assertThat(files.requireRecord().settings().memory()).contains(MemberMemory.parse("512m"));
        assertThat(files.requireRecord().members()).containsExactly(shifted);
        assertThat(namesBothPorts).isTrue();
    }

    @Test
    void startAsksForTheUnfinishedSeedAndRejectsOtherKeys() throws Throwable {
        Path folder = new ClusterHome(home).folder("half");
        try (SpooledFile seed =
                new SpooledFile(Files.writeString(home.resolve("seed.env"), "a=1"), "", '/', ReadOptions.DEFAULT)) {
            LocalClusterControl.create(folder, ClusterSpec.ANY.withSeed(Optional.of(seed)));
        }
        restart(() -> {});
        driver.click("#start-local-half");
        driver.enter(
                "#new-cluster-seed",
                Files.writeString(home.resolve("other.env"), "a=2").toString());
        driver.click("#dialog-action");

        driver.expect("the error", () -> driver.showsPartly("These keys or values differ"));
    }
}
