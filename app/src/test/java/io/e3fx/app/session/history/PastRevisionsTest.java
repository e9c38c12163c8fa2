package io.e3fx.app.session.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PastRevisionsTest {

    @ParameterizedTest
    @ValueSource(strings = {"1234567", " 1,234,567 ", "1.234.567", "1\u202f234\u202f567"})
    void parsesRevisionWithDigitGrouping(String typed) {
        assertThat(PastRevisions.parse(typed)).hasValue(1_234_567);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-", "1.5", "1.50", "abc", "99999999999999999999"})
    void rejectsMalformedRevision(String typed) {
        assertThat(PastRevisions.parse(typed)).isEmpty();
    }
}
