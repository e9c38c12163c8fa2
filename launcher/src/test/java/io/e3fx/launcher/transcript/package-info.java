/**
 * Replays a session of docker-compose, etcdctl and curl commands against real members. The session is the workflow that
 * e3fx replaces.
 */
package io.e3fx.launcher.transcript;
