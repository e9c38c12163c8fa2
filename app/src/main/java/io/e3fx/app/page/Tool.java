package io.e3fx.app.page;

/**
 * A feature of a cluster's page, with its commands and views. It is created for a {@link Page} and closed with it.
 * Confined to the FX thread.
 */
public interface Tool extends AutoCloseable {

    /** Registers the tool's commands and adds its views. */
    void addTo(CommandTable commands, ToolPanes panes);

    @Override
    default void close() {}
}
