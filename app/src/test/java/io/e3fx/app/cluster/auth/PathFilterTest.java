package io.e3fx.app.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.cluster.auth.AccountSelection.Line;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.auth.Role;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PathFilterTest {

    private final ConnectionSettings access = ConnectionSettings.of(Endpoint.parseList("http://127.0.0.1:1"));

    /** A permission is a key, {@code PREFIX*} or {@code FIRST..END}, after its access. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            V3 | /pay/     | WRITE /pay/*                         | Write
            V3 | /pay/     | WRITE /p*                            | Write
            V3 | /pay/     | READ *                               | Read
            V3 | /pay/     | WRITE /a..                           | Write
            V3 | /pay/     | WRITE /pay/../pay0                   | Write
            V3 | /pay/     | WRITE /pay/eu/*                      | Write (in part)
            V3 | /pay/     | WRITE /pay/rate                      | Write (in part)
            V3 | /pay/     | WRITE /pay/                          | Write (in part)
            V3 | /pay/     | WRITE /pay/m..                       | Write (in part)
            V3 | /pay/     | WRITE /a../pay/z                     | Write (in part)
            V3 | /pay/     | WRITE /a../pay/                      | No permission
            V3 | /pay/     | WRITE /pay0..                        | No permission
            V3 | /pay/     | WRITE /pay/z../pay/a                 | No permission
            V3 | /pay/     | WRITE /payroll/*, WRITE /pay         | No permission
            V3 | /pay/     | WRITE /pay/m.., WRITE /a../pay/m     | Write
            V3 | /pay/     | WRITE /pay/n.., WRITE /a../pay/m     | Write (in part)
            V3 | /pay/     | READ /*, READ_WRITE /pay/eu/*        | Read; Write (in part)
            V3 | /pay/     | READ /*, WRITE /pay/*                | Read and write
            V3 | /pay/*    | WRITE /pay/eu/*                      | Write (in part)
            V3 | /pay      | WRITE /pay/*                         | Write (keys below it)
            V3 | /pay      | WRITE /pay                           | Write (only this key)
            V3 | /pay/rate | WRITE /pay/*                         | Write
            V3 | /         | WRITE /pay/*                         | Write (in part)
            V3 | "motd"    | WRITE m*                             | Write
            V2 | pay//eu/  | WRITE /pay/*                         | Write
            V2 | /         | WRITE /*                             | Write
            V2 | /pay/     | WRITE pay*, WRITE /p                 | No permission
            V2 | /pay/     | READ /pay                            | Read (directory entry)
            V2 | /pay/rate | READ /pay/                           | Read (directory entry)
            V2 | /pay/rate | READ /                               | Read (directory entry)
            """)
    void describesHowMuchOfThePathIsCovered(ApiVersion api, String typed, String permissions, String expected) {
        Role role = new Role(
                "role",
                Stream.of(permissions.split(", "))
                        .map(PathFilterTest::permission)
                        .toList());
        List<Line> lines = Line.of(role).toList();
        PathFilter filter = PathFilter.of(typed, access.with(api)).orElseThrow();

        assertThat(filter.describe(lines, Texts.load())).isEqualTo(expected);
        assertThat(lines.stream().anyMatch(filter::matches)).isEqualTo(!expected.equals("No permission"));
    }

    @Test
    void takesOnlyTextWithASeparatorForAPath() {
        ConnectionSettings v3 = access.with(ApiVersion.V3);
        assertThat(PathFilter.of("pay:eu", v3)).isEmpty();
        assertThat(PathFilter.of("\"\"", v3)).isEmpty();
        assertThat(PathFilter.of("pay:eu", v3.withSeparator(':'))).isPresent();
    }

    private static Permission permission(String text) {
        String[] words = text.split(" ", -1);
        String[] bounds = words[1].split("\\.\\.", -1);
        Keys keys = new Keys.Key(Bytes.of(words[1]));
        if (bounds.length == 2) {
            keys = new Keys.Range(Bytes.of(bounds[0]), Bytes.of(bounds[1]));
        } else if (words[1].endsWith("*")) {
            keys = new Keys.Prefix(Bytes.of(words[1].replace("*", "")));
        }
        return new Permission(keys, Permission.Access.valueOf(words[0]));
    }
}
