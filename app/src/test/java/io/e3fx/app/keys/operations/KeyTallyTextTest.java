package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Texts;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.KeyTally.Effect;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyTallyTextTest {

    private final Texts texts = Texts.load();

    @Test
    void describesPlannedEffects() {
        assertThat(KeyTally.NONE.plannedText(texts)).isEqualTo("No changes");
        assertThat(new KeyTally(Map.of(Effect.CREATE, 1, Effect.UPDATE, 1)).plannedText(texts))
                .isEqualTo("Create 1 key, update 1 key");
        assertThat(new KeyTally(Map.of(Effect.MOVE, 2, Effect.REPLACE, 1)).plannedText(texts))
                .isEqualTo("Move 2 keys, overwriting 1 existing key");
    }

    @Test
    void describesAppliedEffects() {
        assertThat(new KeyTally(Map.of(Effect.CREATE, 1, Effect.UPDATE, 1, Effect.DELETE, 1)).doneText(texts))
                .isEqualTo("Created 1 key, updated 1 key, deleted 1 key");
        assertThat(KeyTally.of(Effect.UPDATE, 2).doneText(texts)).isEqualTo("Updated 2 keys");
        assertThat(new KeyTally(Map.of(Effect.MOVE, 2, Effect.REPLACE, 1)).doneText(texts))
                .isEqualTo("Moved 2 keys, overwriting 1 existing key");
    }

    @Test
    void omitsDirectoriesBesideKeys() {
        assertThat(new KeyTally(Map.of(Effect.MOVE, 2, Effect.DIRECTORY, 4)).doneText(texts))
                .isEqualTo("Moved 2 keys");
    }
}
