/** Requests that the user wrote by hand, parsed into what they do. */
@NullMarked
package io.e3fx.keyspace.request;

import org.jspecify.annotations.NullMarked;
