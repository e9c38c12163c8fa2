package io.e3fx.app.value;

import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.Texts;

/**
 * The dependencies of a value pane. Immutable.
 *
 * @param texts the localized texts
 * @param background runs the analysis of large values
 * @param choices the display preferences
 */
public record ValueContext(Texts texts, Background background, ValueChoices choices) {}
