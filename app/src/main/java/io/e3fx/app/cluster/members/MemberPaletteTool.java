package io.e3fx.app.cluster.members;

import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Adds the menu actions of local members to the command palette. Confined to the FX thread. */
public record MemberPaletteTool(Page page, MembersViewModel members) implements Tool {

    public static <M> Feature<M> feature(Function<M, MembersViewModel> members) {
        return Feature.live((page, of) -> new MemberPaletteTool(page, members.apply(of)));
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        MemberCommandRunner runner =
                new MemberCommandRunner(members, member -> panes.follow(new Link.MemberLog(member)), page);
        commands.offer(() -> members.cardsProperty().get().stream()
                .flatMap(card -> actions(card, runner))
                .toList());
        commands.offer(() -> members.canAdd()
                ? List.of(new PaletteAction(page.text("palette.member"), page.text("palette.addMember"), runner::add))
                : List.of());
    }

    private Stream<PaletteAction> actions(MembersViewModel.Card card, MemberCommandRunner runner) {
        String name = card.member().name();
        boolean hasFault = !members.faults(name).isEmpty();
        return MemberCommand.possible(card, hasFault).stream()
                .filter(command -> card.rejection(command).isEmpty())
                .map(command -> new PaletteAction(
                        page.text("palette.member"),
                        page.text("palette.memberAction", page.text("member." + command), name),
                        () -> runner.run(command, name)));
    }
}
