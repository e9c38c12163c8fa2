/**
 * {@code e3fx ctl}: the commands, options, output and exit statuses of etcdctl with {@code ETCDCTL_API=2}. {@link
 * io.e3fx.launcher.cli.etcdctl.v2.Ctl} is the entry point; there is one class per command or command group.
 *
 * <p>These differences from etcdctl are deliberate, besides those in docs/commands.md:
 * <ul>
 * <li>{@code -C}, {@code --peers} and {@code --endpoint} override {@code ETCDCTL_ENDPOINTS}, so that {@code rm -r}
 *     cannot reach the wrong cluster.
 * <li>Endpoints are tried in order, and a watch resumes where it stopped. An unknown scheme exits with 1.
 * <li>{@code exec-watch} always takes the key first, and {@code user passwd} does not create an unknown user.
 * <li>Standard input must be valid UTF-8, because the API cannot return other bytes unchanged.
 * <li>For an {@code https} host name with an underscore, the certificate must contain the IP address.
 * <li>Invalid arguments print one line instead of the help.
 * </ul>
 */
@NullMarked
package io.e3fx.launcher.cli.etcdctl.v2;

import org.jspecify.annotations.NullMarked;
