package io.e3fx.app.ui;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.charset.StandardCharsets;
import java.security.ProtectionDomain;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that gives a JVM the keyboard and mouse rules of another system. It replaces the checks of the system by
 * constants, in JavaFX's scene and controls and in the app's input handling. Windows, fonts, files and processes remain
 * those of the real system.
 */
public final class SystemRulesAgent implements ClassFileTransformer {

    private static final String TOOLKIT = "com/sun/javafx/tk/Toolkit";
    private static final Pattern CALLERS =
            Pattern.compile(TOOLKIT + "|((com/sun/)?javafx/scene|atlantafx|io/e3fx/app/(ui(?!/FileManager)|keys))/.*");
    private static final Pattern MAY_CHECK = Pattern.compile("is(Mac|Windows|Linux|Unix)|OperatingSystem");
    private static final Set<String> PLATFORM_CLASSES =
            Set.of("com/sun/javafx/PlatformUtil", "com/sun/javafx/util/Utils", "atlantafx/base/util/PlatformUtils");
    private static final String OUR_SYSTEM = "io/e3fx/os/OperatingSystem";

    private final String system;

    private SystemRulesAgent(String system) {
        this.system = system;
    }

    /** Called by the JVM with the name of an {@code OperatingSystem}. */
    public static void premain(String system, Instrumentation jvm) {
        jvm.addTransformer(new SystemRulesAgent(system));
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader, @Nullable String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        if (name == null || !CALLERS.matcher(name).matches()) {
            return null;
        }
        if (!MAY_CHECK.matcher(new String(bytes, StandardCharsets.ISO_8859_1)).find()) {
            return null;
        }
        try {
            ClassFile files = ClassFile.of(
                    ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(loader)));
            // The toolkit's other checks select native libraries.
            ClassTransform transform = ClassTransform.transformingMethodBodies(
                    method -> !name.equals(TOOLKIT) || method.methodName().equalsString("getPlatformShortcutKey"),
                    this::replaceCheck);
            return files.transformClass(files.parse(bytes), transform);
        } catch (RuntimeException | LinkageError failure) {
            // The JVM would ignore the exception, and run the class with the rules of the real system.
            failure.printStackTrace();
            Runtime.getRuntime().halt(2);
            return null;
        }
    }

    private void replaceCheck(CodeBuilder code, CodeElement element) {
        if (!(element instanceof InvokeInstruction call)) {
            code.with(element);
            return;
        }
        String owner = call.owner().asInternalName();
        String method = call.name().stringValue();
        if (owner.equals(OUR_SYSTEM) && method.equals("current")) {
            ClassDesc type = call.owner().asSymbol();
            code.getstatic(type, system, type);
        } else if (PLATFORM_CLASSES.contains(owner) && MAY_CHECK.matcher(method).matches()) {
            code.loadConstant(holds(method) ? 1 : 0);
        } else {
            code.with(element);
        }
    }

    private boolean holds(String check) {
        return check.equalsIgnoreCase("is" + system) || (check.equals("isUnix") && system.equals("LINUX"));
    }
}
