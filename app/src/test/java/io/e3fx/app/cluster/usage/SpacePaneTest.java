package io.e3fx.app.cluster.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.usage.Space;
import java.util.List;
import java.util.OptionalLong;
import javafx.scene.Scene;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(FxExtension.class)
@Tag("extended")
class SpacePaneTest {
    private static final long QUOTA_BYTES = 1_000_000;

    private final Texts bundle = Texts.load();
    private final StorageTexts texts = new StorageTexts(bundle, new FailureMessages(bundle));

    @ParameterizedTest
    @CsvSource({"100, 0.0001", "99999, 0.1", "100000, 0.1", "800000, 0.8", "1200000, 1"})
    void barShowsDatabaseSizeRelativeToQuota(long databaseBytes, double shareOfBar) {
        var space = new Space(
                databaseBytes, List.of(new Space.Part(Space.Kind.LIVE, databaseBytes)), OptionalLong.of(QUOTA_BYTES));
        double share = FxExtension.onFx(() -> {
            SpacePane pane = new SpacePane(space, "", texts);
            var _ = new Scene(pane, 1000, 100);
            pane.applyCss();
            pane.layout();
            return ((Region) pane.lookup(".segmented-bar .space-live")).getWidth() / pane.getWidth();
        });
        assertThat(share).isCloseTo(shareOfBar, within(0.01));
    }

    @Test
    void smallDatabaseIsNotReportedAsZeroPercent() {
        for (String name : List.of("quota", "quota.file", "quota.unknown")) {
            assertThat(texts.get(name, 0.0002, "2.0 GiB")).startsWith("That is less than 0.1% of");
            assertThat(texts.get(name, 0.25, "2.0 GiB")).startsWith("That is 25");
        }
    }
}
