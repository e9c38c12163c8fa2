package io.e3fx.launcher.cli.etcdctl.v3;

import io.e3fx.json.JsonObject;
import io.e3fx.messages.DeleteRangeResponse;
import io.e3fx.messages.Event;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.ResponseOp;
import io.e3fx.messages.TxnResponse;
import io.e3fx.messages.WatchResponse;
import io.e3fx.text.GoFormat;
import java.util.List;

/**
 * Prints key-value pairs.
 *
 * @param isHex whether keys and values are printed in hexadecimal
 * @param isValueOnly whether keys are omitted
 */
record KeyOutput(V3Output output, boolean isHex, boolean isValueOnly) {

    static KeyOutput of(V3Session session) {
        V3Arguments arguments = session.arguments();
        return new KeyOutput(
                session.output(), arguments.isEnabled(V3Flag.HEX), arguments.isEnabled(V3Flag.PRINT_VALUE_ONLY));
    }

    void put(PutResponse response) throws V3CommandException {
        output.printResult(response, "OK");
        if (output.format() != V3Output.Format.JSON && response.hasPrevKv()) {
            pair(response.getPrevKv(), "Prev");
        }
    }

    void delete(DeleteRangeResponse response) throws V3CommandException {
        output.printResult(response, Long.toString(response.getDeleted()));
        if (output.format() == V3Output.Format.FIELDS) {
            output.field("Deleted", response.getDeleted());
        }
        if (output.format() != V3Output.Format.JSON) {
            pairs(response.getPrevKvsList(), "Prev");
        }
    }

    void range(RangeResponse response) throws V3CommandException {
        switch (output.format()) {
            case SIMPLE -> pairs(response.getKvsList(), "");
            case FIELDS -> {
                output.header(response.getHeader());
                pairs(response.getKvsList(), "");
                output.field("More", response.getMore());
                output.field("Count", response.getCount());
            }
            case JSON -> output.json(response);
            case TABLE -> throw output.unsupported();
        }
    }

    void transaction(TxnResponse response) throws V3CommandException {
        output.printResult(response, response.getSucceeded() ? "SUCCESS" : "FAILURE");
        if (output.format() == V3Output.Format.JSON) {
            return;
        }
        if (output.format() == V3Output.Format.FIELDS) {
            output.field("Succeeded", response.getSucceeded());
        }
        for (ResponseOp operation : response.getResponsesList()) {
            if (output.isSimple()) {
                output.line("");
            }
            if (operation.hasResponsePut()) {
                put(operation.getResponsePut());
            } else if (operation.hasResponseRange()) {
                range(operation.getResponseRange());
            } else {
                delete(operation.getResponseDeleteRange());
            }
        }
    }

    void events(WatchResponse response) {
        if (output.format() == V3Output.Format.JSON) {
            List<JsonObject> events =
                    response.getEventsList().stream().map(V3Output::toJson).toList();
            output.json(JsonObject.EMPTY
                    .with("Header", V3Output.toJson(response.getHeader()))
                    .with("Events", events)
                    .with("CompactRevision", response.getCompactRevision())
                    .with("Canceled", response.getCanceled())
                    .with("Created", false));
            return;
        }
        if (output.format() == V3Output.Format.FIELDS) {
            output.header(response.getHeader());
        }
        for (Event event : response.getEventsList()) {
            if (output.isSimple()) {
                output.line(event.getType().name());
            } else {
                output.field("Type", event.getType().name());
            }
            if (event.hasPrevKv()) {
                pair(event.getPrevKv(), "Prev");
            }
            pair(event.getKv(), "");
        }
    }

    private void pairs(List<KeyValue> pairs, String prefix) {
        output.buffered(buffered -> {
            KeyOutput printer = new KeyOutput(buffered, isHex, isValueOnly);
            pairs.forEach(pair -> printer.pair(pair, prefix));
        });
    }

    private void pair(KeyValue pair, String prefix) {
        if (output.format() == V3Output.Format.FIELDS) {
            output.bytesField(prefix + "Key", pair.getKey());
            output.field(prefix + "CreateRevision", pair.getCreateRevision());
            output.field(prefix + "ModRevision", pair.getModRevision());
            output.field(prefix + "Version", pair.getVersion());
            output.bytesField(prefix + "Value", pair.getValue());
            output.field(prefix + "Lease", pair.getLease());
            return;
        }
        if (!isValueOnly) {
            printBytes(pair.getKey().toByteArray());
        }
        printBytes(pair.getValue().toByteArray());
    }

    private void printBytes(byte[] bytes) {
        if (isHex) {
            output.line(GoFormat.hexadecimal(bytes));
        } else {
            output.line(bytes);
        }
    }
}
