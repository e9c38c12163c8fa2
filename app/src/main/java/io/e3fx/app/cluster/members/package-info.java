/** The cluster's members with their roles, terms and indexes, and maintenance of their databases. */
@NullMarked
package io.e3fx.app.cluster.members;

import org.jspecify.annotations.NullMarked;
