/** A client for the admin API that e3fx members offer in addition to etcd's API. */
@NullMarked
package io.e3fx.client.admin;

import org.jspecify.annotations.NullMarked;
