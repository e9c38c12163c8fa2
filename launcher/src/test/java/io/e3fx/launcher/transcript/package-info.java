/** Replays, against real members, the docker-compose, etcdctl and curl session that e3fx replaces. */
package io.e3fx.launcher.transcript;
