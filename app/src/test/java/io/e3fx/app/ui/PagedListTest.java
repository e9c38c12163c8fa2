package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.testkit.TestKit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PagedListTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    @Test
    void readsOnlyInTheBackgroundAndSkipsPagesThatWereScrolledPast() {
        Deque<Runnable> work = new ArrayDeque<>();
        List<Integer> read = new ArrayList<>();
        Background background = new Background(work::add, new FxMailbox(kit.clock(), Runnable::run));
        PagedList<String> list = new PagedList<>(background, 1_000_001, index -> {
            read.add(index);
            return "row " + index;
        });
        assertThat(list.indexOf(700_000)).isEqualTo(700_000);
        assertThat(list.row(500_000)).isEmpty();
        assertThat(read).isEmpty();
        work.remove().run();
        assertThat(list.row(1_000_000)).isEmpty();
        work.remove().run();
        assertThat(list.row(1_000_000)).contains("row 1000000");
        assertThat(list.row(0)).contains("row 0");
        assertThat(list.loadsProperty().get()).isEqualTo(2);
        assertThat(read).hasSizeLessThan(100).doesNotContain(500_000);
    }
}
