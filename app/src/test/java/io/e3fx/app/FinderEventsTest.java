package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.glass.ui.Application;
import io.e3fx.app.ui.FxExtension;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FxExtension.class)
@Tag("extended")
class FinderEventsTest {

    @Test
    void opensFinderFilesButSkipsCommandLineArgumentsAtStartup() {
        Path first = Path.of("first.db").toAbsolutePath();
        Path argument = Path.of("argument.db").toAbsolutePath();
        List<Path> opened = new ArrayList<>();

        FxExtension.onFx(() -> {
            Application.EventHandler toolkit = Application.GetApplication().getEventHandler();
            try {
                send(Main.class.getName(), argument.toString(), first.toString());
                FinderEvents.install(List.of(argument), opened::add);
                send(argument.toString());
            } finally {
                Application.GetApplication().setEventHandler(toolkit);
            }
            return true;
        });

        assertThat(opened).containsExactly(first, argument);
    }

    @Test
    void overridesEveryMethodOfJavaFxEventHandler() {
        Class<?> toolkit = Application.GetApplication().getEventHandler().getClass();

        assertThat(FinderEvents.class)
                .hasDeclaredMethods(Stream.of(toolkit.getDeclaredMethods())
                        .map(Method::getName)
                        .toArray(String[]::new));
    }

    /** Makes the call that JavaFX's native code makes on macOS. */
    private static void send(String... files) throws ReflectiveOperationException {
        Method notify = Application.class.getDeclaredMethod("notifyOpenFiles", String[].class);
        notify.setAccessible(true);
        notify.invoke(Application.GetApplication(), (Object) files);
    }
}
