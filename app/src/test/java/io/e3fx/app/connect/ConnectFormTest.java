package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectFormTest {

    @Test
    void requiresOnlyAnAddress() throws Exception {
        ConnectionSettings access =
                ConnectForm.of("10.0.0.7:2379, https://b:1", '/').access();
        assertThat(access.endpoints()).isEqualTo(Endpoint.parseList("http://10.0.0.7:2379,https://b:1"));
    }

    @Test
    void addressWithoutSchemeUsesTlsIfTlsIsConfigured() throws Exception {

        ConnectionSettings access = new ConnectForm(
                        Map.of(FormText.ADDRESSES, "a:1,http://b:2"),
                        ConnectForm.Passwords.NONE,
                        TlsFiles.Check.OFF,
                        ConnectForm.Location.LOCAL,
                        Set.of(),
                        '/')
                .access();

        assertThat(access.addressTexts()).containsExactly("https://a:1", "http://b:2");
    }

    @Test
    void parsesUserAndAddressMappingAndStartDirectory() throws Exception {
        ConnectionSettings access = ConnectForm.of("h:1", '/')
                .with(FormText.USER, " ada ")
                .with(FormText.MAPPING, "http://10.0.0.1:2379 = http://127.0.0.1:12379\n\n http://b:1=http://c:2")
                .with(FormText.START, " app//team/ ")
                .withPasswords("s3cret", "")
                .withCautions(Set.of(WriteCaution.READ_ONLY))
                .access();
        assertThat(access.credentials())
                .hasValueSatisfying(u -> assertThat(u.user()).isEqualTo("ada"));
        assertThat(access.start()).isEqualTo(TreePath.of("/app/team"));
        assertThat(access.title()).isEqualTo("ada@h:1/app/team");
        assertThat(access.cautions()).containsExactly(WriteCaution.READ_ONLY);
        assertThat(ConnectForm.of("h:1", '/').access().start()).isEqualTo(TreePath.ROOT);
        assertThat(access.addresses().reachable())
                .hasSize(2)
                .containsEntry(Endpoint.parse("http://10.0.0.1:2379"), Endpoint.parse("http://127.0.0.1:12379"));
        assertThat(ConnectForm.formatMapping(access.addresses().reachable()).lines())
                .hasSize(2);
        assertThat(access.toString()).doesNotContain("s3cret");
    }

    @Test
    void separatorAppliesToStartDirectoryAndPathParsing() throws Exception {
        ConnectionSettings access = ConnectForm.of("h:1", ':')
                .with(FormText.START, " app:team: ")
                .access()
                .with(ApiVersion.V3);
        assertThat(access.start()).isEqualTo(TreePath.parse("app:team", ':'));
        assertThat(access.title()).isEqualTo("h:1/app:team");
        assertThat(access.path("app:team")).isEqualTo(access.start());
        assertThat(access.path("/")).isEqualTo(access.path("")).isEqualTo(TreePath.ROOT);
        assertThat(access.with(ApiVersion.V2).path("a:b//c/")).isEqualTo(TreePath.of("/a:b/c"));
        assertThat(access.identity())
                .isNotEqualTo(ConnectForm.of("h:1", '/').access().identity());
    }

    @Test
    void toStringOmitsPassword() {
        assertThat(ConnectForm.of("h:1", '/')
                        .with(FormText.USER, "ada")
                        .withPasswords("s3cret", "")
                        .toString())
                .doesNotContain("s3cret");
    }

    @Test
    void identifiesInvalidField() {
        assertInvalid(ConnectForm.of(" ", '/'), ConnectForm.Field.ADDRESS);
        assertInvalid(ConnectForm.of("ftp://h", '/'), ConnectForm.Field.URL_SCHEME);
        assertInvalid(ConnectForm.of("h:1", '/').with(FormText.USER, "a:b"), ConnectForm.Field.USER);
        assertInvalid(ConnectForm.of("h:1", '/').with(FormText.CA, "/no/such.pem"), ConnectForm.Field.TLS);
        assertInvalid(ConnectForm.of("h:1", '/').with(FormText.KEY, "/k.pem"), ConnectForm.Field.TLS);
        assertInvalid(ConnectForm.of("h:1", '/').with(FormText.MAPPING, "a b"), ConnectForm.Field.MAPPING);
        assertInvalid(ConnectForm.of("h:1", '/').with(FormText.MAPPING, "ftp://a=b"), ConnectForm.Field.MAPPING);
    }

    private static void assertInvalid(ConnectForm form, ConnectForm.Field field) {
        assertThatThrownBy(form::access)
                .isInstanceOfSatisfying(
                        ConnectForm.InvalidFieldException.class,
                        e -> assertThat(e.field()).isEqualTo(field));
    }

    @ParameterizedTest
    @CsvSource({"by-dev, by-dev, /by-dev", "by-dev/, by-dev, /by-dev", "/a//b, /a//b, /a/b", "/a, /a, /a", "'', /, /"})
    void startDirectoryIsUsedAsTypedInV3AndSurvivesAnExport(String typed, String v3, String v2) throws Exception {
        String export = ConnectionsJson.render(
                List.of(Connection.of(ConnectForm.of("h:1", '/').withLogin("", typed))));
        ConnectionSettings access =
                ConnectionsJson.parse(export).getFirst().form().access();

        assertThat(access.with(ApiVersion.V3).start()).isEqualTo(TreePath.of(v3));
        assertThat(access.with(ApiVersion.V2).start()).isEqualTo(TreePath.of(v2));
    }

    @Test
    void completesOnlyNewBareHosts() {
        assertThat(BareHosts.withPort("a, etcd_1/,[::1],10.0.0.1,old,b:1,http://c,::1,:1,2379", "old"))
                .isEqualTo("a:2379, etcd_1:2379,[::1]:2379,10.0.0.1:2379,old,b:1,http://c,::1,:1,2379");
    }

    @ParameterizedTest
    @CsvSource({
        "::1, BRACKETS",
        "http://::1:2379, BRACKETS",
        "fe80::1%eth0, BRACKETS",
        "1:2:3:4:5:6:7:8, BRACKETS",
        "a:1:2, ADDRESS"
    })
    void ipv6AddressNeedsBrackets(String typed, ConnectForm.Field expected) {
        assertThatThrownBy(() -> ConnectForm.of(typed, '/').access())
                .isInstanceOfSatisfying(
                        ConnectForm.InvalidFieldException.class,
                        e -> assertThat(e.field()).isEqualTo(expected));
    }
}
