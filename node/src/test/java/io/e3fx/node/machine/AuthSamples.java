package io.e3fx.node.machine;

import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v2.V2Permissions;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Sample user and role changes for the tests in this package. */
final class AuthSamples {
    private static final List<String> NAMES = List.of("root", "guest", "a", "_h", "\ud83d\ude00");

    private AuthSamples() {}

    static V2PasswordHash hash(int number) {
        return new V2PasswordHash("$2a$10$%053d".formatted(number));
    }

    /** Returns at least one change of each kind. Together they cover absent, empty and non-empty lists. */
    static List<V2AuthChange> everyKindOfChange() {
        Optional<V2PasswordHash> password = Optional.of(hash(1));
        V2Permissions mixed = new V2Permissions(TextList.of("/a", "/b*"), TextList.of());
        return List.of(
                new V2AuthChange.PutUser("u", password, TextList.ABSENT),
                new V2AuthChange.PutUser("\u00e9", Optional.empty(), TextList.of("r", "r")),
                new V2AuthChange.UpdateUser("u", password, List.of("r"), List.of("s", "t")),
                new V2AuthChange.UpdateUser("u", Optional.empty(), List.of(), List.of()),
                new V2AuthChange.DeleteUser("u"),
                new V2AuthChange.CreateRole("r", mixed),
                new V2AuthChange.UpdateRole("r", Optional.of(mixed), Optional.empty()),
                new V2AuthChange.UpdateRole("r", Optional.empty(), Optional.of(V2Permissions.ABSENT)),
                new V2AuthChange.DeleteRole("r"),
                new V2AuthChange.Enable(),
                new V2AuthChange.Disable());
    }

    static V2AuthChange randomChange(Random random) {
        String name = name(random);
        return switch (random.nextInt(8)) {
            case 0, 1 -> new V2AuthChange.PutUser(name, Optional.of(hash(random.nextInt(100))), list(random));
            case 2 -> new V2AuthChange.UpdateUser(name, Optional.empty(), List.of(name(random)), List.of(name(random)));
            case 3 -> new V2AuthChange.DeleteUser(name);
            case 4 -> new V2AuthChange.CreateRole(name, new V2Permissions(list(random), list(random)));
            case 5 ->
                new V2AuthChange.UpdateRole(
                        name, Optional.of(new V2Permissions(list(random), list(random))), Optional.empty());
            case 6 -> new V2AuthChange.DeleteRole(name);
            default -> random.nextBoolean() ? new V2AuthChange.Enable() : new V2AuthChange.Disable();
        };
    }

    private static TextList list(Random random) {
        return switch (random.nextInt(3)) {
            case 0 -> TextList.ABSENT;
            case 1 -> TextList.of();
            default -> TextList.of(name(random), name(random));
        };
    }

    private static String name(Random random) {
        return NAMES.get(random.nextInt(NAMES.size()));
    }
}
