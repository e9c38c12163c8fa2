/** Requests over HTTP/1.1 and their answers in JSON, and the v3 API as its gateway speaks it. */
@NullMarked
package io.e3fx.launcher.client.http;

import org.jspecify.annotations.NullMarked;
