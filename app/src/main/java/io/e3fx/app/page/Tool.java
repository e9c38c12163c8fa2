package io.e3fx.app.page;

/** A {@link Feature} on one page. It adds its resources to {@link Page#scope}. Confined to the FX thread. */
public interface Tool {

    /** Registers the tool's commands and adds its views. */
    void addTo(CommandTable commands, ToolPanes panes);
}
