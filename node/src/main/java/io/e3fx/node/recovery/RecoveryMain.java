package io.e3fx.node.recovery;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryLines;
import io.e3fx.snapshot.recovery.RecoveryRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Serializable;
import java.io.Writer;
import java.nio.file.AccessDeniedException;

/**
 * The recovery process, which has a heap of its own. It reads a request from standard input, and prints its progress as
 * percentages and then its result, all as {@link RecoveryLines}. It ends when standard input closes.
 */
public final class RecoveryMain {
    private int shownPercent;

    private RecoveryMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, US_ASCII));
        var request = (RecoveryRequest)
                RecoveryLines.decode(String.valueOf(in.readLine())).orElseThrow();
        Thread.ofPlatform().daemon().name("standard-input").start(() -> haltAtEnd(in));
        System.out.println(RecoveryLines.encode(new RecoveryMain().run(request)));
    }

    private Serializable run(RecoveryRequest request) throws InterruptedException {
        try {
            return Recovery.run(request, this::showProgress);
        } catch (RecoveryException refusal) {
            return refusal;
        } catch (IOException e) {
            String denied = e instanceof AccessDeniedException ? ": permission denied" : "";
            return new RecoveryException(RecoveryException.Reason.FAILED, e.getMessage() + denied);
        }
    }

    private void showProgress(double share) {
        int percent = (int) (100 * share);
        if (percent != shownPercent) {
            shownPercent = percent;
            System.out.println(RecoveryLines.progress(percent));
        }
    }

    private static void haltAtEnd(BufferedReader in) {
        try {
            in.transferTo(Writer.nullWriter());
        } catch (IOException _) {
            // A broken pipe also means that the caller is gone.
        }
        Runtime.getRuntime().halt(1);
    }
}
