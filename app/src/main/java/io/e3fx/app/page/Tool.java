package io.e3fx.app.page;

/**
 * A part of a cluster's page, with commands and views. A package makes it for a {@link Page}, and it ends
 * with the page. Confined to the FX thread.
 */
public interface Tool extends AutoCloseable {

    /** Registers its commands, and adds its views. */
    void addTo(CommandTable commands, ToolPanes panes);

    @Override
    void close();
}
