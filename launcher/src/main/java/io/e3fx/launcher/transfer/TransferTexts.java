package io.e3fx.launcher.transfer;

import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.FailureText;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.task.Messages;
import io.e3fx.keyspace.task.TaskFailure;
import java.text.MessageFormat;
import java.util.Locale;
import java.util.ResourceBundle;

/** The import and export messages that the command line shares with the app. */
public final class TransferTexts {

    public static final String BUNDLE = "io.e3fx.launcher.transfer.transfer";

    public static final Messages ENGLISH = (name, arguments) -> new MessageFormat(
                    ResourceBundle.getBundle(BUNDLE, Locale.ROOT).getString(name), Locale.ROOT)
            .format(arguments);

    private TransferTexts() {}

    /** Explains why a file was rejected. {@code documentsOption} is the command's option that selects documents. */
    public static String describe(InvalidFileException failure, String documentsOption) {
        boolean needsSelection = failure.fault() == InvalidFileException.Fault.DOCUMENTS;
        return failure.describe(ENGLISH) + (needsSelection ? " For example, pass " + documentsOption + " 1,2." : "");
    }

    /** Explains why a key was not imported. */
    public static String describe(TaskFailure failure) {
        if (failure instanceof TaskFailure.NearQuota full) {
            return full.describe(ENGLISH);
        }
        return failure.key().bytes() + ": "
                + switch (failure) {
                    case TaskFailure.Unsuccessful(var _, WriteOutcome.Rejected(var cause), var _) ->
                        FailureText.of(cause);
                    case TaskFailure.Unsuccessful(var _, WriteOutcome.Unknown _, var _) ->
                        "no response, so it may have been written";
                    case TaskFailure.ListChanged _ -> "another client changed the list, so nothing was imported";
                    case TaskFailure.Blocked _ -> "permission denied";
                    case TaskFailure.Expired _ -> "expired before it was written";
                    case TaskFailure.LogFailed failed -> "cannot use the temporary folder: " + failed.details();
                    default -> "skipped, because another client changed it during the import";
                };
    }
}
