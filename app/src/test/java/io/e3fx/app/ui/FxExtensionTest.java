package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import javafx.application.Platform;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FxExtension.class)
@Tag("extended")
class FxExtensionTest {
    @Test
    void uncaughtExceptionFailsTheNextFlushOrAction() {
        Runnable bug = () -> {
            throw new IllegalStateException("a bug");
        };

        Platform.runLater(bug);
        assertThatThrownBy(FxExtension::flush).hasRootCauseMessage("a bug");

        Platform.runLater(bug);
        assertThatThrownBy(() -> FxExtension.onFx(() -> true)).hasRootCauseMessage("a bug");
    }
}
