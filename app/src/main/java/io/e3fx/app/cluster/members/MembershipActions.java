package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

/** Offers membership changes for the members whose processes e3fx does not manage. Confined to the FX thread. */
public final class MembershipActions {
    enum Action {
        ADD(Icon.ADD),
        FLAGS(Icon.TERMINAL),
        PROMOTE(Icon.CHEVRON_UP),
        UPDATE(Icon.EDIT),
        REMOVE(Icon.DELETE);

        final Icon icon;

        Action(Icon icon) {
            this.icon = icon;
        }

        boolean appliesTo(ObservedMember member) {
            return switch (this) {
                case ADD -> false;
                case FLAGS -> member.observedState() == ObservedMember.ObservedState.UNSTARTED;
                case PROMOTE -> member.isLearner() && !FLAGS.appliesTo(member);
                case UPDATE, REMOVE -> true;
            };
        }
    }

    private final Page page;
    private final Controls ui;
    private final MembersViewModel model;
    private final JoinFlags flags;
    private final Set<String> updatedMemberIds = new HashSet<>();
    private final ObservableValue<Optional<String>> denial;

    public MembershipActions(Page page, MembersViewModel model, CommandTable commands) {
        this.page = page;
        this.model = model;
        ui = page.controls("membership");
        flags = new JoinFlags(page, model.clusterProperty()::getValue);
        page.scope()
                .watch(
                        model.clusterProperty(),
                        cluster -> cluster.members().stream()
                                .filter(member -> member.observedState() == ObservedMember.ObservedState.DOWN)
                                .forEach(member -> updatedMemberIds.remove(member.id())));
        denial = page.availability()
                .denial(Need.MAINTAIN)
                .map(reason -> page.session().membership().isPresent() ? reason : Optional.of(ui.text("v2")));
        commands.offer(() -> denial.getValue().isEmpty()
                ? Stream.concat(
                                isRemote() ? Stream.of(offer(Action.ADD, Optional.empty())) : Stream.empty(),
                                offers(_ -> true))
                        .toList()
                : List.of());
    }

    /** Creates a menu of membership changes for the named members. The names are read each time the menu opens. */
    public Node menu(Supplier<List<String>> names) {
        MenuButton menu = ui.named("menu", new MenuButton(), Styles.SMALL);
        menu.setOnShowing(_ -> menu.getItems()
                .setAll(offers(member -> names.get().contains(member.name()))
                        .map(offer -> Nodes.menuItem(offer.title(), offer.run()))
                        .toList()));
        menu.disableProperty().bind(denial.map(Optional::isPresent));
        return Nodes.shownWhen(
                menu,
                model.cardsProperty()
                        .map(cards -> cards.stream()
                                .anyMatch(card -> model.isUnmanaged(card.member())
                                        && (isRemote()
                                                || names.get()
                                                        .contains(card.member().name())))));
    }

    Node addButton() {
        Button add = ui.button(Action.ADD.name(), () -> run(Action.ADD, Optional.empty()));
        add.disableProperty().bind(denial.map(Optional::isPresent));
        add.accessibleHelpProperty().bind(denial.map(reason -> reason.orElse("")));
        return Nodes.shownWhen(add, model.cardsProperty().map(_ -> isRemote()));
    }

    private boolean isRemote() {
        // A stopped local cluster has no processes, but is not remote: Remove would take the place of Stop cluster.
        return !model.cardsProperty().get().isEmpty()
                && !model.isLocal()
                && !model.actions().isLocal();
    }

    /** Creates the section of a member's menu with the changes that apply to it; empty if e3fx runs the member. */
    List<MenuItem> items(ObservedMember member) {
        if (!model.isUnmanaged(member)) {
            return List.of();
        }
        List<MenuItem> items = new ArrayList<>(List.of(new SeparatorMenuItem()));
        for (Action action : Action.values()) {
            if (action.appliesTo(member)) {
                MenuItem item = Nodes.menuItem(ui.text(action.name()), () -> run(action, Optional.of(member)));
                item.setId("membership-" + action);
                item.setDisable(denial.getValue().isPresent());
                items.add(item);
            }
        }
        return List.copyOf(items);
    }

    private Stream<PaletteAction> offers(Predicate<ObservedMember> filter) {
        return model.clusterProperty().get().members().stream()
                .filter(model::isUnmanaged)
                .filter(filter)
                .flatMap(member -> Stream.of(Action.values())
                        .filter(action -> action.appliesTo(member))
                        .map(action -> offer(action, Optional.of(member))));
    }

    private PaletteAction offer(Action action, Optional<ObservedMember> member) {
        String title =
                ui.text(action + ".title", member.map(ObservedMember::name).orElse(""));
        return new PaletteAction(page.text("palette.member"), title + "\u2026", () -> run(action, member));
    }

    private void run(Action action, Optional<ObservedMember> member) {
        if (action == Action.FLAGS) {
            flags.show(
                    member.orElseThrow().route().peerUrls(),
                    model.clusterProperty().get().members().stream()
                            .map(each -> new Member(
                                    each.id(),
                                    each.name(),
                                    each.route().peerUrls(),
                                    each.route().advertised(),
                                    each.isLearner()))
                            .toList());
        } else if (page.safeguard().allows(Need.MAINTAIN)) {
            new MembershipDialog(page, action, member, model.clusterProperty(), flags, updatedMemberIds).show();
        }
    }
}
