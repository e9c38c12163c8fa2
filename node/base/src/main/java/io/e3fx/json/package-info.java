/** Small JSON documents, on Jackson's streaming API. */
@NullMarked
package io.e3fx.json;

import org.jspecify.annotations.NullMarked;
