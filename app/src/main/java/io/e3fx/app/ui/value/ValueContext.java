package io.e3fx.app.ui.value;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Texts;

/**
 * The dependencies of a value pane. Immutable.
 *
 * @param texts the localized texts
 * @param background runs the analysis of large values
 * @param choices the display preferences
 */
public record ValueContext(Texts texts, Background background, ValueChoices choices) {}
