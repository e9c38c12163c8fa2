package io.e3fx.app.keys.browser;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.kv.KeyCount;

/** Formats a key count so that it shows whether it is exact, a lower bound or an estimate. */
public final class CountTexts {

    private CountTexts() {}

    /** Formats the count without a unit, for example "3", "1,000+" or "≈12". */
    static String number(KeyCount count, Texts texts) {
        return texts.get("count." + count.precision(), count.keys());
    }

    /** Formats the count with its unit, for example "1 key" or "1,000+ keys". */
    public static String keys(KeyCount count, Texts texts) {
        boolean isOne = count.keys() == 1 && count.precision() != KeyCount.Precision.AT_LEAST;
        return texts.get(isOne ? "count.key" : "count.keys", number(count, texts));
    }
}
