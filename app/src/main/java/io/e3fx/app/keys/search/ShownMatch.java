package io.e3fx.app.keys.search;

import io.e3fx.app.format.Setting;
import io.e3fx.app.format.SettingQuery;
import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.value.Finder;
import io.e3fx.client.tree.TreePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/** Shows a result's match in the editor once its value has loaded, and until another key is opened. Confined to the FX thread. */
final class ShownMatch {
    private final ObservableValue<EditState> editor;
    private final Finder finder;
    private Optional<TreePath> key = Optional.empty();

    /** Used only once, so that a later change of the value or the results does not move the cursor. */
    private Optional<SearchInput> pending = Optional.empty();

    ShownMatch(Page page, ObservableValue<EditState> editor, Finder finder) {
        this.finder = finder;
        this.editor = editor;
        page.scope().onChange(this::update, editor);
    }

    void select(Hit hit, SearchInput input) {
        boolean hasMatch = !hit.match().equals(Hit.Match.NONE) && input.searchesValues();
        key = hasMatch ? Optional.of(hit.key()) : Optional.empty();
        pending = Optional.of(input);
        update();
    }

    private void update() {
        EditState state = editor.getValue();
        if (state instanceof EditState.Loading) {
            return;
        }
        if (state.shown().isPresent() && state.path().equals(key)) {
            pending.ifPresent(input -> reveal(input, key.orElseThrow()));
        } else {
            finder.endReveal();
        }
        pending = Optional.empty();
    }

    private void reveal(SearchInput input, TreePath shown) {
        Optional<SettingQuery> setting = input.setting();
        String name = shown.bytes().text();
        finder.reveal(
                input.text(),
                input.caseRule(),
                input.kind(),
                text -> setting.map(wanted -> places(wanted, name, text)).orElse(Spans.none()));
    }

    /** Returns the names of the matching settings, and their values if those were asked for. */
    private static Spans places(SettingQuery wanted, String name, String text) {
        List<Setting> named = wanted.find(name, text);
        // A Kubernetes object is shown as YAML, whatever its name.
        List<Setting> found = new ArrayList<>(named.isEmpty() ? wanted.find("", text) : named);
        found.sort(Comparator.comparingInt(Setting::start));
        Spans.Builder places = new Spans.Builder(found.size());
        int end = 0;
        for (Setting setting : found) {
            if (setting.start() >= end) {
                boolean isElement = setting.nameEnd() == setting.start();
                end = wanted.hasValue() || isElement ? setting.to() : setting.nameEnd();
                places.add(setting.start(), end, 0);
            }
        }
        return places.build();
    }
}
