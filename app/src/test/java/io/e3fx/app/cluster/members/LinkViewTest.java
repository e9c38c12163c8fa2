package io.e3fx.app.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FxExtension.class)
class LinkViewTest {
    @Test
    void labelsOfVerticalAndDiagonalLinksDoNotOverlap() {
        List<Bounds> labels = FxExtension.onFx(() -> {
            List<Bounds> occupied = new ArrayList<>();
            for (int endX : List.of(0, 130)) {
                LinkView view = LinkView.create(_ -> {}, Texts.load());
                view.show(
                        new MemberLink(0, 1, MemberLink.State.REPLICATING, Optional.empty(), OptionalLong.of(0)),
                        "a",
                        "b",
                        Texts.load(),
                        Instant.EPOCH);
                view.label().setPrefSize(60, 20);
                view.layOut(Point2D.ZERO, new Point2D(65, 100), new Point2D(endX, 200), occupied);
            }
            return occupied;
        });

        assertThat(labels.getFirst().getCenterY()).isEqualTo(100);
        assertThat(labels.getFirst().intersects(labels.getLast())).isFalse();
    }
}
