package io.e3fx.launcher.cli.etcdctl.v3;

import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.AlarmMember;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.AlarmResponse;
import io.e3fx.messages.DefragmentRequest;
import io.e3fx.messages.FreedDisk;
import io.e3fx.messages.StatusRequest;
import java.util.Optional;

/** Implements etcdctl's {@code alarm} and {@code defrag} commands. */
final class V3MaintenanceCommands {

    private V3MaintenanceCommands() {}

    static void listAlarms(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        print(activeAlarms(session, "list"), session.output());
    }

    static void disarm(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        AlarmResponse active = activeAlarms(session, "disarm");
        AlarmResponse.Builder disarmed = active.toBuilder().clearAlarms();
        for (AlarmMember alarm : active.getAlarmsList()) {
            AlarmRequest.Builder request = AlarmRequest.newBuilder()
                    .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                    .setMemberID(alarm.getMemberID())
                    .setAlarm(alarm.getAlarm());
            disarmed.addAllAlarms(session.send(V3Method.ALARM, request).getAlarmsList());
        }
        if (session.output().format() == V3Output.Format.JSON) {
            disarmed.clearHeader(); // As in etcdctl, the JSON output has no header.
        }
        print(disarmed.build(), session.output());
    }

    private static AlarmResponse activeAlarms(V3Session session, String command)
            throws EtcdException, V3CommandException, InterruptedException {
        session.arguments().positionals(0, "alarm " + command + " command accepts no arguments");
        return session.send(V3Method.ALARM.asRead(), AlarmRequest.newBuilder());
    }

    private static void print(AlarmResponse response, V3Output output) throws V3CommandException {
        switch (output.format()) {
            case SIMPLE -> response.getAlarmsList().forEach(alarm -> output.line(text(alarm)));
            case FIELDS -> {
                output.header(response.getHeader());
                for (AlarmMember alarm : response.getAlarmsList()) {
                    output.field("MemberID", Long.toUnsignedString(alarm.getMemberID()));
                    output.field("AlarmType", alarm.getAlarm().name());
                    output.line("");
                }
            }
            case JSON -> output.json(response);
            case TABLE -> throw output.unsupported();
        }
    }

    /** Formats an alarm in Go's protobuf text format, which omits an ID of 0 and ends with a space. */
    private static String text(AlarmMember alarm) {
        String member = alarm.getMemberID() == 0 ? "" : "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " ";
        return member + "alarm:" + alarm.getAlarm().name() + " ";
    }

    static void defragment(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        boolean hasFailed = false;
        for (V3Connection.Target endpoint : V3MemberCommands.actionTargets(session)) {
            try {
                defragment(session, endpoint);
            } catch (EtcdException e) {
                session.console()
                        .err()
                        .println("Failed to defragment etcd member[" + endpoint + "] (" + V3Session.problem(e) + ")");
                hasFailed = true;
            }
        }
        if (hasFailed) {
            throw new V3CommandException("");
        }
    }

    private static void defragment(V3Session session, V3Connection.Target endpoint)
            throws EtcdException, V3CommandException, InterruptedException {
        Optional<Long> bytesBefore = databaseBytes(session, endpoint);
        Optional<Boolean> hasFreed =
                FreedDisk.of(session.sendTo(endpoint, V3Method.DEFRAGMENT, DefragmentRequest.newBuilder()));
        session.output().line("Finished defragmenting etcd member[" + endpoint + "]");
        if (hasFreed.isEmpty() && bytesBefore.isPresent()) {
            hasFreed = databaseBytes(session, endpoint).map(bytes -> bytes < bytesBefore.get());
        }
        if (hasFreed.equals(Optional.of(false))) {
            session.console()
                    .err()
                    .println("Note: this freed no disk space on " + endpoint
                            + ". Old revisions keep their space until they are compacted.");
        }
    }

    /** Empty if the member does not report it, which must not prevent the defragmentation. */
    private static Optional<Long> databaseBytes(V3Session session, V3Connection.Target endpoint)
            throws V3CommandException, InterruptedException {
        try {
            return Optional.of(session.sendTo(endpoint, V3Method.STATUS, StatusRequest.newBuilder())
                    .getDbSize());
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }
}
