package io.e3fx.app.cluster.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class TileTest {
    /** The weights are those of the example in the paper "Squarified Treemaps". */
    @Test
    void tilesAreProportionalToWeightAndNearlySquare() {
        long[] weights = {6, 6, 4, 3, 2, 2, 1};

        List<Tile> tiles = new Tile(0, 0, 6, 4).squarify(weights);

        assertThat(tiles).startsWith(new Tile(0, 0, 3, 2), new Tile(0, 2, 3, 2)).hasSize(weights.length);
        for (int i = 0; i < weights.length; i++) {
            Tile tile = tiles.get(i);
            assertThat(tile.width() * tile.height()).isCloseTo((double) weights[i], within(1e-9));
            assertThat(tile.width() / tile.height()).isBetween(1 / 3.0, 3.0);
        }
        for (int i = 0; i < 60 * 40; i++) {
            double x = Math.floorMod(i, 60) / 10.0 + 0.013;
            double y = Math.floorDiv(i, 60) / 10.0 + 0.013;
            assertThat(tiles).filteredOn(tile -> tile.contains(x, y)).hasSize(1);
        }
    }
}
