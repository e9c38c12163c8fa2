package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.icons.Icon;
import java.text.NumberFormat;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

/**
 * Two buttons that switch between the v3 and v2 keyspaces and show their key counts. Hidden unless the cluster serves
 * both APIs.
 */
final class KeyspaceSwitch extends HBox {

    private static final long MIN_COMPACT_KEYS = 10_000;

    private final ApiVersion shown;
    private final Texts texts;
    private final Map<ApiVersion, ToggleButton> buttons = new EnumMap<>(ApiVersion.class);

    KeyspaceSwitch(ApiVersion shown, Runnable keepShown, Runnable showOther, Texts texts) {
        this.shown = shown;
        this.texts = texts;
        getStyleClass().add("keyspaces");
        for (ApiVersion api : List.of(ApiVersion.V3, ApiVersion.V2)) {
            ToggleButton button = Nodes.unshrinkable(new ToggleButton());
            button.getStyleClass().addAll(api == ApiVersion.V3 ? Styles.LEFT_PILL : Styles.RIGHT_PILL, Styles.SMALL);
            button.setId("api-" + api);
            button.setTooltip(new Tooltip());
            button.getTooltip().textProperty().bind(button.accessibleTextProperty());
            button.setSelected(api == shown);
            button.setOnAction(_ -> {
                button.setSelected(api == shown);
                if (api == shown) {
                    keepShown.run();
                } else {
                    showOther.run();
                }
            });
            buttons.put(api, button);
            getChildren().add(button);
        }
    }

    void show(KeyCounts counts) {
        Nodes.show(this, counts.serves(shown.other()));
        buttons.forEach((api, button) -> {
            Optional<KeyCount> count = counts.of(api);
            if (api == ApiVersion.V2
                    && count.isPresent()
                    && counts.nonEmpty(api).isEmpty()) {
                // A v2 listing omits hidden keys, so the keyspace need not be empty.
                button.setText(api.toString());
                button.setAccessibleText(texts.get("keyspace.noneListed", api));
                return;
            }
            button.setText(count.map(known ->
                            texts.get("keyspace.button." + known.precision(), api, number(known), known.keys()))
                    .orElse(api.toString()));
            button.setAccessibleText(
                    count.map(known -> message(known, api, texts)).orElseGet(() -> texts.get("keyspace.name", api)));
        });
    }

    /** The number of keys in the keyspace that the page does not show, if that is known to have any. */
    static Optional<KeyCount> otherKeys(Page page) {
        return page.counts().getValue().nonEmpty(page.session().access().api().other());
    }

    /** Creates the button that offers the other keyspace where the user finds no key. */
    static Button offer(Page page, String id, Runnable showOther, String... styleClasses) {
        String text = page.text("keyspace.show", page.session().access().api().other());
        Button button = Nodes.button(Icon.KEY, text, showOther, styleClasses);
        button.setId(id);
        return button;
    }

    /** Describes a key count, for example "3 keys in v2". */
    static String message(KeyCount count, ApiVersion api, Texts texts) {
        return texts.get("keyspace.count." + count.precision(), count.keys(), api);
    }

    private static String number(KeyCount count) {
        if (count.keys() < MIN_COMPACT_KEYS) {
            return Texts.number(count.keys());
        }
        NumberFormat compact = NumberFormat.getCompactNumberInstance();
        compact.setMaximumFractionDigits(1);
        return compact.format(count.keys());
    }
}
