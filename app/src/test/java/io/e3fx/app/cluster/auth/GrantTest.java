package io.e3fx.app.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.auth.AccountChange.GrantPermission;
import io.e3fx.client.auth.AccountChange.RevokePermission;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.auth.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

class GrantTest {

    private static final Permission READ = prefix("/a/", Access.READ);
    private static final Permission WRITE = prefix("/a/", Access.WRITE);

    private static Permission prefix(String start, Access access) {
        return new Permission(new Keys.Prefix(Bytes.of(start)), access);
    }

    private static Role role(Permission... held) {
        return Role.ofEntries("r", List.of(held));
    }

    @Test
    void addsToAPrefixThatIsEnteredAsARange() {
        Keys range = new Keys.Range(Bytes.of("/a/"), Bytes.of("/a0"));
        assertThat(new Grant(role(READ), new Permission(range, Access.WRITE), false).changes())
                .containsExactly(new GrantPermission("r", new Permission(range, Access.READ_WRITE)));
    }

    @Test
    void showsOverlappingPermissionsThatOutliveAReplacement() {
        Permission all = prefix("", Access.READ);
        Grant grant = new Grant(role(all, READ, prefix("/a0", Access.READ)), WRITE, true);
        assertThat(grant.before()).containsExactly(READ, all);
        assertThat(grant.after()).containsExactly(WRITE, all);
        assertThat(grant.changes()).containsExactly(new GrantPermission("r", WRITE));
    }

    @Test
    void revokesFirstIfAnotherPermissionHasTheSameStart() {
        Permission key = new Permission(new Keys.Key(Bytes.of("/a/")), Access.READ);
        assertThat(new Grant(role(key, READ), WRITE, true).changes())
                .containsExactly(new RevokePermission("r", READ), new GrantPermission("r", WRITE));
        Permission both = prefix("/a/", Access.READ_WRITE);
        assertThat(new Grant(role(key, READ), WRITE, false).changes())
                .containsExactly(new RevokePermission("r", READ), new GrantPermission("r", both));
    }

    @Test
    void interruptsNoAccessIfEtcdReplacesTheEntryOrNothingChanges() {
        Permission key = new Permission(new Keys.Key(Bytes.of("/a/")), Access.READ);
        assertThat(new Grant(role(READ, key), WRITE, true).changes()).containsExactly(new GrantPermission("r", WRITE));
        assertThat(new Grant(role(key, READ), READ, false).changes()).isEmpty();
    }

    @Test
    void revokesAllEntriesOfARangeAsOnePermission() {
        Permission both = prefix("/a/", Access.READ_WRITE);
        assertThat(role(READ, WRITE).permissions()).containsExactly(both);
        assertThat(new Grant(role(READ, WRITE), READ, true).changes())
                .containsExactly(new RevokePermission("r", both), new GrantPermission("r", READ));
    }
}
