package io.e3fx.app.ui;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.e3fx.os.OperatingSystem;
import io.e3fx.testkit.ExternalProgram;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Skips a test if the system lacks what JavaFX needs to lay out text. It asks the system instead of trying JavaFX, so
 * that any other fault still fails the test. {@link FxExtension} includes this condition.
 */
@SuppressWarnings("restricted")
public final class FontsCondition implements ExecutionCondition {
    static final ConditionEvaluationResult RESULT = evaluate();

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return RESULT;
    }

    private static ConditionEvaluationResult evaluate() {
        if (OperatingSystem.current() != OperatingSystem.LINUX) {
            return ConditionEvaluationResult.enabled("the system includes fonts");
        }
        List<String> reasons = new ArrayList<>();
        // This library links to all the others that JavaFX uses for text: Pango, FreeType, Fontconfig and GLib.
        if (library("libpangoft2-1.0.so.0").isEmpty()) {
            reasons.add(ExternalProgram.skipReason("Pango", "libpangoft2-1.0-0"));
        }
        Optional<SymbolLookup> fontconfig = library("libfontconfig.so.1");
        if (fontconfig.isEmpty() || !hasFont(fontconfig.get())) {
            reasons.add(ExternalProgram.skipReason("a font", "fonts-dejavu-core"));
        }
        return reasons.isEmpty()
                ? ConditionEvaluationResult.enabled("Pango and a font are installed")
                : ConditionEvaluationResult.disabled(String.join("; ", reasons));
    }

    private static Optional<SymbolLookup> library(String name) {
        try {
            return Optional.of(SymbolLookup.libraryLookup(name, Arena.global()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Looks only for the formats that JavaFX reads. This runs once per JVM, so it does not free its few objects. */
    private static boolean hasFont(SymbolLookup fontconfig) {
        for (String format : List.of("TrueType", "CFF")) {
            MemorySegment name = Arena.global().allocateFrom(":fontformat=" + format);
            MemorySegment fonts = call(fontconfig, "FcFontList", NULL, call(fontconfig, "FcNameParse", name), NULL);
            // An FcFontSet starts with the number of its fonts.
            if (!fonts.equals(NULL) && fonts.reinterpret(Integer.BYTES).get(JAVA_INT, 0) > 0) {
                return true;
            }
        }
        return false;
    }

    /** Calls a C function that takes and returns pointers. */
    private static MemorySegment call(SymbolLookup library, String function, MemorySegment... arguments) {
        MemoryLayout[] types = Collections.nCopies(arguments.length, ADDRESS).toArray(MemoryLayout[]::new);
        try {
            return (MemorySegment) Linker.nativeLinker()
                    .downcallHandle(library.findOrThrow(function), FunctionDescriptor.of(ADDRESS, types))
                    .invokeWithArguments(List.of(arguments));
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call " + function, e);
        }
    }
}
