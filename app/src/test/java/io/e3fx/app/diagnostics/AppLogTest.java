package io.e3fx.app.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AppLogTest {

    @TempDir
    Path home;

    private Instant now = Instant.EPOCH;
    private final List<Class<?>> shown = new ArrayList<>();
    private AppLog log;

    @BeforeEach
    void open() {
        log = new AppLog(home.resolve("e3fx"), () -> now);
        log.onError(shown::add);
    }

    private void report(Throwable error) {
        log.uncaughtException(Thread.currentThread(), error);
    }

    private static Throwable at(int line, Throwable error) {
        error.setStackTrace(new StackTraceElement[] {new StackTraceElement("Editor", "save", "Editor.java", line)});
        return error;
    }

    private static Throwable errorAt(int line) {
        return at(line, new IllegalStateException("value"));
    }

    @Test
    void logsShownErrorsAndCausesWithoutTheirText() {
        log.shown("Cannot store hunter2: No space left on device");
        log.failed(new IllegalStateException("hunter2", new IOException("/hunter2: Read-only file system")));
        log.failed(EtcdException.Reason.NO_QUORUM);
        log.failed(List.of("hunter2"));

        assertThat(log.recent())
                .contains("mentions NO_SPACE", "AppLogTest.logsShownErrors", "IOException: READ_ONLY", "NO_QUORUM")
                .doesNotContain("hunter2", "ERROR");
        assertThat(shown).isEmpty();
    }

    @Test
    void shownErrorsNeitherFloodTheLogNorHideDefects() {
        for (int second = 0; second < 1_000; second++) {
            now = now.plusSeconds(1);
            log.shown("No response for " + second + " s");
        }
        assertThat(log.recent()).containsOnlyOnce("Showed an error").contains("occurrences=1000");

        List.of(EtcdException.Reason.values()).forEach(log::failed);
        assertThat(log.recent().lines().filter(line -> line.contains("Reason: ")))
                .hasSize(ErrorThrottle.MAX_REPORTS_PER_PERIOD);
        report(errorAt(1));
        assertThat(shown).hasSize(1);
    }

    @Test
    void omitsMessagesExceptThoseThatNameOnlyCode() throws IOException {
        Throwable rejected = at(3, new ClientException(EtcdException.Reason.REJECTED, "https://ann:hunter2@db"));
        Throwable initializer = at(2, new ExceptionInInitializerError(rejected));
        Throwable error = at(1, new NoClassDefFoundError("io/e3fx/Gone").initCause(initializer));
        error.addSuppressed(new IOException("hunter2"));

        report(error);
        report(at(4, new NumberFormatException("For input string: \"hunter2\"")));

        assertThat(Files.readString(log.file()))
                .contains("NoClassDefFoundError: io/e3fx/Gone", "ClientException: REJECTED", "Editor.java:3")
                .contains("NumberFormatException")
                .doesNotContain("hunter2");
    }

    @Test
    void boundsCircularCausesAndDeepStacks() {
        Throwable first = errorAt(1);
        first.initCause(at(2, new IllegalArgumentException(first)));
        Throwable deep = new StackOverflowError();
        deep.setStackTrace(Collections.nCopies(1024, first.getStackTrace()[0]).toArray(StackTraceElement[]::new));

        assertThat(StackTraces.format(first)).hasLineCount(2 * (StackTraces.MAX_CAUSES + 1));
        assertThat(StackTraces.format(deep)).hasLineCount(StackTraces.MAX_FRAMES + 2);
    }

    @Test
    void reportsARecurringErrorOnceUntilItHasPaused() throws IOException {
        for (int i = 0; i < 1000; i++) {
            now = now.plusSeconds(3);
            report(errorAt(1));
        }
        assertThat(shown).hasSize(1);
        assertThat(Files.readString(log.file())).hasLineCount(6).endsWith("occurrences=1000\n");

        now = now.plus(ErrorThrottle.PERIOD);
        report(errorAt(1));
        assertThat(shown).hasSize(2);
    }

    @Test
    void limitsDifferentErrorsAndCountsTheOmittedOnes() {
        for (int line = 0; line < ErrorThrottle.MAX_REPORTS_PER_PERIOD + 5; line++) {
            report(errorAt(line));
        }
        assertThat(shown).hasSize(ErrorThrottle.MAX_REPORTS_PER_PERIOD);

        now = now.plus(Duration.ofMinutes(1));
        report(errorAt(99));
        assertThat(log.recent()).contains("omittedBefore=5", "Editor.java:99");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void rotatesIntoOnePrivateFile() throws IOException {
        Path older = log.file().resolveSibling("e3fx.log.1");
        log.started();
        for (int round = 0; round < 2; round++) {
            Files.writeString(log.file(), "old\n".repeat(AppLog.MAX_FILE_BYTES / 4));
            assertThat(log.recent()).hasSizeLessThanOrEqualTo(AppLog.MAX_RECENT_CHARS);
            log.started();
        }

        assertThat(Files.readString(log.file())).hasLineCount(1).contains("INFO started");
        assertThat(older).hasSize(AppLog.MAX_FILE_BYTES);
        try (var files = Files.list(older.getParent())) {
            assertThat(files.toList()).containsExactlyInAnyOrder(log.file(), older);
        }
        for (Path file : List.of(log.file(), older)) {
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void showsAndRetainsErrorsWhileTheFileCannotBeWritten() throws IOException {
        Files.createFile(home.resolve("e3fx"));
        report(errorAt(1));
        assertThat(shown).hasSize(1);
        assertThat(log.recent()).contains("Editor.java:1");

        Files.delete(home.resolve("e3fx"));
        assertThat(log.flush()).isTrue();
        assertThat(Files.readString(log.file())).contains("Editor.java:1");
    }
}
