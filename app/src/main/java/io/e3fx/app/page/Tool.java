package io.e3fx.app.page;

/**
 * A {@link Feature} as it runs on one page. A tool registers its resources with {@link Page#scope}. Confined to the FX
 * thread.
 */
public interface Tool {

    /** Registers the tool's commands and adds its views. */
    void addTo(CommandTable commands, ToolPanes panes);
}
