package io.e3fx.app.page;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.e3fx.app.page.Availability.Need;
import org.junit.jupiter.api.Test;

class NeedsTest {

    @Test
    void writeMustDeclareItsTarget() {
        assertThatIllegalArgumentException().isThrownBy(() -> Needs.of(Need.PUT));
    }

    @Test
    void windowCommandCannotDeclareNeedsThatOnlyAPageChecks() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new AppCommand("read", AppCommand.Place.WINDOW, Needs.of(Need.READ)));
    }
}
