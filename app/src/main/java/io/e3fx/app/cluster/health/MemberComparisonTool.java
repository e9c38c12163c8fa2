package io.e3fx.app.cluster.health;

import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.members.MemberReads;
import io.e3fx.icons.Icon;
import java.util.function.Function;
import javafx.beans.value.ObservableValue;

/** The UI section that compares the members' copies of one key. Confined to the FX thread. */
public final class MemberComparisonTool implements Tool {

    private static final String ID = "compare";

    /** Opens the comparison section and compares the selected key across the members. */
    public static final AppCommand OPEN =
            new AppCommand("compareMembers", Icon.CLUSTER, AppCommand.Place.MARK, Needs.of(Need.READ_MEMBERS));

    private final Page page;
    private final ObservableValue<Boolean> isOffered;
    private final MemberComparisonViewModel model;

    public static <M> Feature<M> feature(Function<M, MembersViewModel> members) {
        return Feature.optional(
                (page, of) -> page.session()
                        .memberReads()
                        .map(reads -> new MemberComparisonTool(page, members.apply(of), reads)),
                OPEN);
    }

    private MemberComparisonTool(Page page, MembersViewModel members, MemberReads reads) {
        this.page = page;
        isOffered = members.clusterProperty().map(cluster -> cluster.members().size() != 1);
        this.model = new MemberComparisonViewModel(
                reads, members.clusterProperty()::get, page.context().background());
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        page.scope().add(() -> model.setShown(false));
        panes.addClusterSection(
                ID,
                page.text("replicas.title"),
                () -> new MemberComparisonView(model, page.session().access()::path, page.context()));
        panes.offerSectionWhen(ID, isOffered);
        commands.offerWhen(OPEN, isOffered);
        commands.on(OPEN, () -> {
            page.cluster()
                    .keys()
                    .selectedProperty()
                    .get()
                    .filter(key -> !page.cluster().isDirectory(key))
                    .ifPresent(model::compare);
            panes.open(ID);
        });
    }
}
