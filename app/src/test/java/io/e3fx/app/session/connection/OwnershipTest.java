package io.e3fx.app.session.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnershipTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                      | typed in         | tab              | saved             | owner
            the same connection         | test=a:1         | test=a:1         | test=a:1 copy=a:1 | THIS_CONNECTION
            another spelling            | test=localhost:1 | test=127.0.0.1:1 | live=b:1          | THIS_CONNECTION
            renamed, with a new member  | test=a:1         | qa=a:2,a:1       | live=b:1          | THIS_CONNECTION
            saved since                 | =a:1             | test=a:1         | test=a:1          | THIS_CONNECTION
            a twin                      | test=a:1         | live=b:1         | test=a:1          | ANOTHER_CONNECTION
            a duplicate                 | test=a:1         | copy=a:1         | test=a:1          | ANOTHER_CONNECTION
            a twin of a deleted one     | test=a:1         | live=b:1         | live=b:1          | UNKNOWN
            pointed at a twin           | test=a:1         | test=b:1         | test=b:1          | UNKNOWN
            a duplicate of a moved one  | test=a:1         | copy=a:1         | test=b:1          | UNKNOWN
            renamed beside a duplicate  | test=a:1         | qa=a:1           | copy=a:1          | UNKNOWN
            the address of a twin added | test=a:1         | test=b:1,a:1     | live=b:1          | UNKNOWN
            an address removed          | test=a:1,b:1     | test=b:1         | test=b:1          | UNKNOWN
            older, with one connection  | none             | test=a:1         | test=a:1          | THIS_CONNECTION
            older, with two connections | none             | test=a:1         | live=b:1          | UNKNOWN
            """)
    void findsTheOwnerOfADraft(String name, String typedIn, String tab, String saved, Ownership.Owner expected) {
        List<Origin> connections =
                Stream.of(saved.split(" ")).map(OwnershipTest::origin).toList();
        Ownership ownership = new Ownership(origin(tab), connections, List.of(origin(tab)), List.of());

        assertThat(ownership.ofDraft(origin(typedIn))).as(name).isEqualTo(expected);
    }

    private static Origin origin(String text) {
        String[] parts = text.split("=", 2);
        return text.equals("none")
                ? Origin.NONE
                : new Origin(parts[0], Origin.at(parts[1]).addresses());
    }
}
