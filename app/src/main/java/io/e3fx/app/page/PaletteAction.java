package io.e3fx.app.page;

/**
 * An action that the command palette offers without a menu item, such as killing one member.
 *
 * @param group the category, which is shown after the title and is also searched
 * @param title what it does
 * @param run performs it, with the same confirmations as its button
 */
public record PaletteAction(String group, String title, Runnable run) {}
