package io.e3fx.app.local;

import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import java.util.Optional;
import javafx.scene.control.Tooltip;

/** The input for the memory limit of each member. An empty field means the default. */
final class MemoryField extends SettingField {

    MemoryField(Optional<MemberMemory> memory, Texts texts) {
        super(
                "cluster-memory",
                texts.get("clusterMemory.field"),
                memory.map(MemberMemory::toString).orElse(""));
        input().setPromptText(texts.get("clusterMemory.default"));
        input().setTooltip(new Tooltip(texts.get("clusterMemory.hint")));
        getStyleClass().add("field");
    }

    /**
     * The size that was entered.
     *
     * @throws IllegalArgumentException if it is not a size in the permitted range
     */
    Optional<MemberMemory> value() {
        return Optional.of(input().getText()).filter(text -> !text.isBlank()).map(MemberMemory::parse);
    }
}
