package io.e3fx.app.cluster.usage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A rectangle of a treemap. */
record Tile(double x, double y, double width, double height) {
    boolean contains(double pointX, double pointY) {
        return pointX >= x && pointX < x + width && pointY >= y && pointY < y + height;
    }

    /**
     * Divides this tile in proportion to the weights, into tiles that are as square as possible (Bruls, Huizing and van Wijk,
     * "Squarified Treemaps").
     *
     * @param weights positive; the largest first gives the best result
     */
    List<Tile> squarify(long[] weights) {
        List<Tile> tiles = new ArrayList<>();
        double remaining = Arrays.stream(weights).sum();
        Tile rest = this;
        while (tiles.size() < weights.length) {
            int from = tiles.size();
            int to = from + 1;
            while (to < weights.length
                    && rest.worstRatio(weights, from, to + 1, remaining)
                            <= rest.worstRatio(weights, from, to, remaining)) {
                to++;
            }
            double row = Arrays.stream(weights, from, to).sum();
            boolean isColumn = rest.width >= rest.height;
            double share = row / remaining;
            Tile strip = rest.slice(isColumn, 0, share);
            double offset = 0;
            for (int i = from; i < to; i++) {
                tiles.add(strip.slice(!isColumn, offset, weights[i] / row));
                offset += weights[i] / row;
            }
            rest = rest.slice(isColumn, share, 1 - share);
            remaining -= row;
        }
        return tiles;
    }

    /**
     * Rates a candidate strip of tiles by returning the aspect ratio of its least square tile. The strip holds the
     * weights in [from, to) and runs along this tile's shorter side.
     */
    private double worstRatio(long[] weights, int from, int to, double remaining) {
        double row = Arrays.stream(weights, from, to).sum();
        double thickness = Math.max(width, height) * row / remaining;
        double worst = 1;
        for (int i = from; i < to; i++) {
            double length = Math.min(width, height) * weights[i] / row;
            worst = Math.max(worst, Math.max(length / thickness, thickness / length));
        }
        return worst;
    }

    private Tile slice(boolean isColumn, double start, double share) {
        return isColumn
                ? new Tile(x + start * width, y, share * width, height)
                : new Tile(x, y + start * height, width, share * height);
    }
}
