package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.ChangeResult.Outcome;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Permission;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Sends the changes of one action, and names for My changes those that the cluster has applied. Not thread-safe. */
final class SentChanges {

    /** What has happened to a user or a role; {@code detail} is empty if the action's name says it. */
    private record Part(String account, String detail) {}

    private final Action action;
    private final Texts texts;
    private final List<AccountChange> applied = new ArrayList<>();
    private List<AccountChange> unconfirmed = List.of();

    SentChanges(Action action, Texts texts) {
        this.action = action;
        this.texts = texts;
    }

    /** Applies the changes in order and stops at the first failure, without rolling back. */
    void send(ClusterAccounts accounts, List<AccountChange> changes) throws EtcdException, InterruptedException {
        for (AccountChange change : changes) {
            unconfirmed = List.of(change);
            accounts.apply(change);
            applied.add(change);
        }
        unconfirmed = List.of();
    }

    /** Returns the result of the action, given the outcome of its last step. */
    ChangeResult result(Outcome last) {
        boolean mayHaveNoChanges = action == Action.SET_ROLES || action == Action.GRANT;
        if (mayHaveNoChanges && last == Outcome.APPLIED && applied.isEmpty()) {
            return ChangeResult.of(Outcome.UNCHANGED);
        }
        String names = describe(applied);
        String doubtful = last == Outcome.UNKNOWN ? describe(unconfirmed) : "";
        if (!doubtful.isEmpty()) {
            names = names.isEmpty() ? doubtful : texts.get("accounts.log.unconfirmed", names, doubtful);
        }
        boolean isPartial = last == Outcome.FAILED && !applied.isEmpty() && !unconfirmed.isEmpty();
        ChangeResult result = ChangeResult.of(isPartial ? Outcome.PARTIAL : last);
        return names.isEmpty() ? result : result.naming(names);
    }

    private String describe(List<AccountChange> changes) {
        Map<String, List<String>> details = new LinkedHashMap<>();
        for (AccountChange change : changes) {
            Part part = part(change);
            List<String> ofAccount = details.computeIfAbsent(part.account(), _ -> new ArrayList<>());
            if (!part.detail().isEmpty()) {
                ofAccount.add(part.detail());
            }
        }
        details.remove("");
        return details.entrySet().stream()
                .map(one -> one.getKey() + (one.getValue().isEmpty() ? "" : ": " + String.join(", ", one.getValue())))
                .collect(Collectors.joining("; "));
    }

    private Part part(AccountChange change) {
        return switch (change) {
            case AccountChange.Enable _, AccountChange.Disable _ -> new Part("", "");
            case AccountChange.AddUser(var user) -> step(user.user(), Action.ADD_USER);
            case AccountChange.SetPassword(var user) -> step(user.user(), Action.SET_PASSWORD);
            case AccountChange.RemoveUser(String name) -> step(name, Action.REMOVE_USER);
            case AccountChange.AddRole(String name) -> step(name, Action.ADD_ROLE);
            case AccountChange.RemoveRole(String name) -> new Part(name, "");
            case AccountChange.GrantRole(String user, String role) ->
                new Part(user, action == Action.ADD_USER ? role : texts.get("accounts.log.granted", role));
            case AccountChange.RevokeRole(String user, String role) ->
                new Part(user, texts.get("accounts.log.revoked", role));
            case AccountChange.GrantPermission(String role, Permission permission) ->
                new Part(role, PermissionTexts.phrase(permission, texts));
            case AccountChange.RevokePermission(String role, Permission permission) -> {
                String phrase = PermissionTexts.phrase(permission, texts);
                yield new Part(role, action == Action.REVOKE ? phrase : texts.get("accounts.log.revoked", phrase));
            }
        };
    }

    private Part step(String account, Action step) {
        return new Part(account, step == action ? "" : texts.get("accounts.log." + step));
    }
}
