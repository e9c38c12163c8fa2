/** The Activity page, which shows the most written prefixes and keys. */
@NullMarked
package io.e3fx.app.cluster.activity;

import org.jspecify.annotations.NullMarked;
