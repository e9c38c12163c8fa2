package io.e3fx.app.keys.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Texts;
import org.junit.jupiter.api.Test;

class EventFilterTest {
    @Test
    void addressIsAPartOfAPath() {
        assertThat(EventFilter.parse("192.168.100.200")).isEqualTo(new EventFilter.Path("192.168.100.200"));
        assertThat(EventFilter.parse("10.0.0.5")).isEqualTo(new EventFilter.Path("10.0.0.5"));
    }

    @Test
    void revisionMayBeTypedAsALogOrTheAppPrintsIt() {
        assertThat(EventFilter.parse("1204")).isEqualTo(new EventFilter.Revision(1204));
        assertThat(EventFilter.parse("1,204")).isEqualTo(new EventFilter.Revision(1204));
        assertThat(EventFilter.parse(Texts.number(1204))).isEqualTo(new EventFilter.Revision(1204));
    }
}
