package io.e3fx.app.page;

/**
 * The instance of a {@link Feature} on one page. It registers its resources with {@link Page#scope}. Confined to the FX
 * thread.
 */
public interface Tool {

    /** Registers the tool's commands and adds its views. */
    void addTo(CommandTable commands, ToolPanes panes);
}
