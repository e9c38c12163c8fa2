/** A Java client of etcd. This package has the key type, options, retries and exceptions that both APIs share. */
@NullMarked
package io.e3fx.client;

import org.jspecify.annotations.NullMarked;
