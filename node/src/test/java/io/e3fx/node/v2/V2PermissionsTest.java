package io.e3fx.node.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v2.AccessRequest.Depth;
import io.e3fx.node.v2.AccessRequest.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests v2 permissions (recorded case auth-flow). */
class V2PermissionsTest {
    @ParameterizedTest
    @CsvSource({
        "/a, /a, true",
        "/a, /ab, false",
        "/a, /a/, false",
        "/a, /a/b, false",
        "/a*, /a, true",
        "/a*, /ab, true",
        "/a*, /b, false",
        "/a/*, /a/, true",
        "/a/*, /a/b/c, true",
        "/a/*, /a, false",
        "/*, /, true",
        "/*, '', false",
        "*, '', true",
        "a*, /a, false",
        "'', '', false",
        "'', /a, false",
        "/*/b, /a/b, false",
        "/\u00e9*, /\u00c3\u00a9x, true",
        "/\u00e9, /\u00e9, false",
    })
    void matchesPatternsBytewise(String pattern, String path, boolean covered) {
        V2Permissions permissions = new V2Permissions(TextList.of(pattern), TextList.ABSENT);

        assertThat(permissions.allow(new AccessRequest(path, Kind.READ, Depth.NODE)))
                .isEqualTo(covered);
    }

    @Test
    void readAndWritePermissionsAreIndependent() {
        V2Permissions permissions = new V2Permissions(TextList.of("/r"), TextList.of("/w"));

        assertThat(permissions.allow(reading("/r"))).isTrue();
        assertThat(permissions.allow(writing("/r"))).isFalse();
        assertThat(permissions.allow(writing("/w"))).isTrue();
        assertThat(permissions.allow(reading("/w"))).isFalse();
    }

    @Test
    void recursiveAccessRequiresWildcard() {
        V2Permissions permissions = new V2Permissions(TextList.of("/a", "/b/*"), TextList.ABSENT);

        assertThat(permissions.allow(new AccessRequest("/a", Kind.READ, Depth.RECURSIVE)))
                .isFalse();
        assertThat(permissions.allow(new AccessRequest("/b/", Kind.READ, Depth.RECURSIVE)))
                .isTrue();
    }

    @Test
    void guestAccessIgnoresRecursiveFlag() {
        V2Permissions permissions = new V2Permissions(TextList.of("/a"), TextList.ABSENT);
        Auth auth = Auth.of(Auth.Phase.ENABLED).with(new V2Role("guest", permissions));

        assertThat(auth.allowsGuest(new AccessRequest("/a", Kind.READ, Depth.RECURSIVE)))
                .isTrue();
        assertThat(auth.allowsGuest(writing("/a"))).isFalse();
    }

    @Test
    void deniesGuestsWithoutGuestRole() {
        assertThat(Auth.of(Auth.Phase.ENABLED).allowsGuest(reading("/a"))).isFalse();
    }

    @Test
    void userHasUnionOfRolePermissions() {
        Auth auth = Auth.of(Auth.Phase.ENABLED)
                .with(role("r", "/r"))
                .with(role("s", "/s"))
                .with(V2Role.GUEST);
        V2User user = user("r", "gone", "s");

        assertThat(auth.allows(user, reading("/r"))).isTrue();
        assertThat(auth.allows(user, reading("/s"))).isTrue();
        assertThat(auth.allows(user, reading("/t")))
                .as("allowed for guests, denied for users")
                .isFalse();
    }

    @Test
    void rootRoleAllowsEverythingIncludingEmptyPath() {
        Auth auth = Auth.of(Auth.Phase.ENABLED);

        assertThat(auth.allows(user("root"), writing("/a"))).isTrue();
        assertThat(auth.allows(user("root"), new AccessRequest("", Kind.READ, Depth.RECURSIVE)))
                .isTrue();
    }

    private static AccessRequest reading(String path) {
        return new AccessRequest(path, Kind.READ, Depth.NODE);
    }

    private static AccessRequest writing(String path) {
        return new AccessRequest(path, Kind.WRITE, Depth.NODE);
    }

    private static V2Role role(String name, String readable) {
        return new V2Role(name, new V2Permissions(TextList.of(readable), TextList.ABSENT));
    }

    private static V2User user(String... roles) {
        return new V2User("u", V2AuthRun.OLD, TextList.of(roles));
    }
}
