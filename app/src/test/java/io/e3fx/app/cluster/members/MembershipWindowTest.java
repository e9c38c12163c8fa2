package io.e3fx.app.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.client.ApiVersion;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembershipWindowTest extends KitWindow {

    private int size = 1;

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        return new KitClusterControl(folder, kit.cluster(size), kit.clock());
    }

    @ParameterizedTest
    @CsvSource({
        "1, , true, false, false",
        "3, m1, false, true, true",
        "3, m2, false, false, false",
        "4, m2, false, false, true"
    })
    void enablesOnlyMembershipChangesThatLauncherAccepts(
            int members, String killed, boolean canAdd, boolean canWipe, boolean canRemove) throws Throwable {
        restart(() -> size = members);
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
        if (killed != null) {
            driver.robot()
                    .interact(() -> driver.workspace().members().actions().execute(new ClusterCommand.Kill(killed)));
        }
        driver.advance(Duration.ofSeconds(3));
        driver.open("overview");
        driver.click("#menu-m1");
        driver.expect("the menu", () -> driver.shows("Show log"));
        assertThat(driver.isUsable("#add-member")).isEqualTo(canAdd);
        assertThat(driver.isUsable("Wipe…")).isEqualTo(canWipe);
        assertThat(driver.isUsable("Remove…")).isEqualTo(canRemove);
        assertThat(List.of("Wipe…", "Remove…")).allMatch(driver::shows);
        Node remove = driver.robot().lookup("#REMOVE-m1").query();
        assertThat(remove.isDisabled()).as("a disabled node shows no tooltip").isFalse();
        String reason = remove.getAccessibleHelp();
        assertThat(reason.contains("m1 is the last member")).isEqualTo(members == 1);
        assertThat(driver.robot()
                        .lookup("#add-member")
                        .query()
                        .getAccessibleHelp()
                        .contains("the maximum of 9 members"))
                .isEqualTo(members == 9);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"8, true", "9, false"})
    void addsMembersUpToTheMaximum(int members, boolean canAdd) throws Throwable {
        enablesOnlyMembershipChangesThatLauncherAccepts(members, null, canAdd, true, true);
    }
}
