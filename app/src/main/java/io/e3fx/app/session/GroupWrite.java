package io.e3fx.app.session;

import io.e3fx.launcher.client.Write;

/**
 * The result of one write of a mutation. A write that was not sent, or that failed only because of another write of its group,
 * has none. Immutable.
 *
 * @param groupIndex the index of its group in the mutation
 */
public record GroupWrite(int groupIndex, Write write, WriteResult result) {}
