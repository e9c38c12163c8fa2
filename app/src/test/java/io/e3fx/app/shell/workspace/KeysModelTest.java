package io.e3fx.app.shell.workspace;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the {@link KeysModel} on the test kit. {@code -De3fx.keys.seed} and {@code -De3fx.keys.seeds} select other seeds,
 * and {@code -De3fx.keys.allSteps=true} saves the search for a failure's shortest sequence.
 */
class KeysModelTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "V3_CROWDED")
    void tabEqualsClusterOnceWritesHaveStopped(KeysSetup setup) {
        verify(setup, Long.getLong("e3fx.keys.seed", 1), Long.getLong("e3fx.keys.seeds", 3));
    }

    /** Each rule of the live reads has a story that fails without it, whatever the random steps become. */
    @ParameterizedTest
    @EnumSource
    void tabEqualsClusterAfterEachStory(KeysStory story) {
        KeysSetup setup =
                Stream.of(KeysSetup.values()).filter(story::suits).findFirst().orElseThrow();
        for (int variant : List.of(0, 1, 2)) {
            List<KeysStep> steps = story.steps(setup, "/a", options -> variant % options);
            KeysModel.verify(setup, story + " " + variant, steps, () -> new KitKeysSubject(setup), folder);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void tabEqualsClusterInFurtherRuns(KeysSetup setup) {
        verify(setup, 101, setup == KeysSetup.V3_CROWDED ? 3 : 25);
    }

    /** A long run reports each seed that fails. */
    private void verify(KeysSetup setup, long first, long count) {
        assertAll(LongStream.range(first, first + count)
                .mapToObj(seed -> () -> KeysModel.verify(setup, seed, () -> new KitKeysSubject(setup), folder)));
    }
}
