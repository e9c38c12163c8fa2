/**
 * Benchmarks of any cluster through the v2 or v3 API. One thread drives all connections and does minimal work per
 * request, because it often shares the CPUs with the members.
 */
@NullMarked
package io.e3fx.launcher.bench;

import org.jspecify.annotations.NullMarked;
