/** Runs unmodified third-party etcd clients against real e3fx members. */
package io.e3fx.launcher.clients;
