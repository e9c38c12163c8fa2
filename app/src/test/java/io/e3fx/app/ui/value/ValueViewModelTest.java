package io.e3fx.app.ui.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.format.kubernetes.Samples;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class ValueViewModelTest {

    private final Queue<Runnable> work = new ArrayDeque<>();
    private final ValueContext context = new ValueContext(
            Texts.load(),
            new Background(work::add, new FxMailbox(Scheduler.SYSTEM, Runnable::run)),
            new ValueChoices());
    private final ValueViewModel model = new ValueViewModel(context, new KeyCharsets());

    private void settle() {
        while (!work.isEmpty()) {
            work.remove().run();
        }
    }

    private String shown() {
        return model.buffer().text();
    }

    private ValueState state() {
        return model.stateProperty().get();
    }

    @Test
    void detectsAndValidatesFormat() {
        model.show(TreePath.of("/a"), Bytes.of("{\"a\": }"), 0);
        settle();
        assertThat(state().format()).isEqualTo(Format.JSON);
        assertThat(state().check()).containsInstanceOf(FormatCheck.Invalid.class);
        assertThat(model.coloursProperty().get().count()).isPositive();
        model.show(TreePath.of("/a"), Bytes.of("{\"a\": 1}"), 0);
        settle();
        assertThat(state().check()).contains(new FormatCheck.Valid());
    }

    @Test
    void newNameKeepsTheTypedFormatButNotThatOfAnExtension() {
        model.show(TreePath.ROOT, Bytes.EMPTY, 0);
        model.setEditable(true);
        model.buffer().replace(0, 0, "a: 1\nb: 2");
        settle();
        model.buffer().replace(3, 3, "[");
        settle();
        assertThat(state().warning()).isPresent();

        model.setName("/app");
        settle();
        assertThat(state().warning()).isPresent();

        model.setName("/app.json");
        model.buffer().replace(0, shown().length(), "[one");
        settle();
        assertThat(state().warning()).isPresent();
        model.setName("/app.jsonnet");
        settle();
        assertThat(state().warning()).isEmpty();
    }

    @Test
    void smallValueNeedsNoSecondFrame() {
        model.show(TreePath.of("/a"), Bytes.of("a: 1\nb: 2"), 0);

        assertThat(work).isEmpty();
        assertThat(state().check()).contains(new FormatCheck.Valid());
        assertThat(model.coloursProperty().get().count()).isPositive();
    }

    @Test
    void draftThatBecomesASecretIsMaskedOnceItIsSaved() {
        Bytes secret = Samples.secret("hunter2");
        model.show(TreePath.of("/a"), Bytes.parse("\"\\xff\""), 0);
        model.setEditable(true);
        model.showAs(Display.BASE64);
        model.buffer().change(Base64.getEncoder().encodeToString(secret.toArray()));
        settle();

        model.setEditable(false);
        settle();

        assertThat(shown()).contains("password: '***'");
    }

    @Test
    void indentedJsonKeepsItsEscapesThroughABrokenDraft() {
        String stored = "{\r\n    \"a\": \"\\u4e0a\"\r\n}";
        model.layout().setBase(Bytes.of(stored));
        model.show(TreePath.of("/a"), Bytes.of(stored), 0);
        model.setEditable(true);
        assertThat(state().display()).isEqualTo(Display.UNESCAPED);
        model.buffer().change(shown().replace("上\"", "上"));
        Bytes draft = model.valueProperty().get();
        model.show(TreePath.of("/b"), Bytes.EMPTY, 0);
        model.show(TreePath.of("/a"), draft, 0);
        model.buffer().change(shown().replace("上", "上海\""));
        model.showAs(Display.AS_IS);
        settle();
        assertThat(shown()).isEqualTo(stored.replace("4e0a", "4e0a\\u6d77"));
        assertThat(state().expansion()).isEqualTo(Display.UNESCAPED);
    }

    @Test
    void reformattedJsonStaysReadableAndEscaped() {
        model.show(TreePath.of("/a"), Bytes.of("[ \"\\u4e0a\"]"), 0);
        model.minify();
        settle();
        assertThat(shown()).isEqualTo("[\"上\"]");
        model.buffer().select(3, 3);
        model.startTyping(() -> model.setEditable(true));
        assertThat(model.buffer().stateProperty().get().caret()).isEqualTo(shown().indexOf('上') + 1);
        model.prettyPrint();
        settle();
        assertThat(shown()).isEqualTo("[\n  \"上\"\n]");
        assertThat(model.valueProperty().get().text()).isEqualTo("[\n  \"\\u4e0a\"\n]");
    }

    @Test
    void remembersSelectedFormatPerKey() {
        model.show(TreePath.of("/a"), Bytes.of("a: 1"), 0);
        model.selectFormat(Optional.of(Format.YAML));
        model.show(TreePath.of("/b"), Bytes.of("a: 1"), 0);
        assertThat(state().selected()).isEmpty();
        model.show(TreePath.of("/a"), Bytes.of("a: 2"), 0);
        assertThat(state().format()).isEqualTo(Format.YAML);
        model.selectFormat(Optional.empty());
        assertThat(state().format()).isEqualTo(Format.PLAIN);
    }

    @Test
    void formattingWithoutDraftChangesOnlyDisplay() {
        String value = "{\"a\":\n1}";
        model.show(TreePath.of("/a"), Bytes.of(value), 0);
        model.prettyPrint();
        settle();
        assertThat(shown()).isEqualTo("{\n  \"a\": 1\n}");
        assertThat(model.valueProperty().get()).isEqualTo(Bytes.of(value));
        model.setEditable(true);
        assertThat(shown()).isEqualTo(value);
        assertThat(state().isEditable()).isTrue();
        assertThat(state().display()).isEqualTo(Display.AS_IS);
    }

    @Test
    void formattingDraftIsOneUndoableEdit() {
        model.show(TreePath.of("/a"), Bytes.of("{\"a\":1}"), 0);
        model.setEditable(true);
        model.prettyPrint();
        settle();
        assertThat(model.valueProperty().get()).isEqualTo(Bytes.of("{\n  \"a\": 1\n}"));
        model.buffer().undo();
        assertThat(model.valueProperty().get()).isEqualTo(Bytes.of("{\"a\":1}"));
    }

    @Test
    void formattingDoesNotOverwriteConcurrentTyping() {
        model.show(TreePath.of("/a"), Bytes.of("{\"a\":1}"), 0);
        model.setEditable(true);
        model.prettyPrint();
        model.buffer().replace(9, 10, "2");
        settle();
        assertThat(model.valueProperty().get()).isEqualTo(Bytes.of("{\"a\":2}"));
    }

    @Test
    void formattingInvalidValueLeavesItUnchangedAndReportsError() {
        model.show(TreePath.of("/a"), Bytes.of("{\"a\":}"), 0);
        model.prettyPrint();
        settle();
        assertThat(shown()).isEqualTo("{\"a\":}");
        assertThat(state().failure()).containsInstanceOf(ConversionFailure.Broken.class);
        model.show(TreePath.of("/b"), Bytes.of("x"), 0);
        assertThat(state().failure()).isEmpty();
    }

    @Test
    void decodesBase64AsReadOnlyTextOrBytes() {
        byte[] bytes = "gr\u00fc\u00dfe".getBytes(StandardCharsets.UTF_8);
        String value = Base64.getEncoder().encodeToString(bytes);
        model.show(TreePath.of("/a"), Bytes.of(value), 0);
        model.setEditable(true);
        settle();
        assertThat(state().facts().isBase64()).isTrue();
        model.showAs(Display.DECODED);
        settle();
        assertThat(shown()).isEqualTo("gr\u00fc\u00dfe");
        assertThat(state().isEditable()).isFalse();
        model.decode(StandardCharsets.ISO_8859_1);
        settle();
        assertThat(shown()).isEqualTo("gr\u00c3\u00bc\u00c3\u009fe");
        model.decode(StandardCharsets.US_ASCII);
        settle();
        assertThat(state().failure()).contains(new ConversionFailure.InvalidText(StandardCharsets.US_ASCII));
        model.showAs(Display.DECODED_BYTES);
        settle();
        assertThat(shown()).startsWith("000000: 6772 c3bc");
        assertThat(model.valueProperty().get()).isEqualTo(Bytes.of(value));
        model.showAs(Display.AS_IS);
        assertThat(state().isEditable()).isTrue();
        assertThat(shown()).isEqualTo(value);
    }

    @Test
    void analysesLargeValueInBackgroundAndDropsStaleResults() {
        String large = "[" + "1,".repeat(ValueViewModel.MAX_SYNC_HIGHLIGHT_BYTES) + "\n1]";
        model.show(TreePath.of("/a"), Bytes.of(large), 0);
        assertThat(shown()).isEqualTo(large);
        assertThat(model.coloursProperty().get().count()).isZero();
        model.show(TreePath.of("/b"), Bytes.of("plain"), 0);
        settle();
        assertThat(state().format()).isEqualTo(Format.PLAIN);
        assertThat(model.coloursProperty().get().count()).isZero();
        model.show(TreePath.of("/a"), Bytes.of(large), 0);
        settle();
        assertThat(state().format()).isEqualTo(Format.JSON);
        assertThat(model.coloursProperty().get().count()).isPositive();
    }

    @Test
    void laysOutLargeJsonInBackgroundAndAlwaysHasLastKeystroke() {
        String rest = "1,".repeat(Expansion.MAX_SYNC_CHARS) + "1]";
        model.layout().allowDeferring();
        model.show(TreePath.of("/a"), Bytes.of("[" + rest), 0);
        model.setEditable(true);
        assertThat(shown()).isEmpty();
        assertThat(state().isEditable()).isFalse();
        settle();
        assertThat(state().isEditable()).isTrue();

        model.buffer().replace(4, 4, "2");
        assertThat(model.valueProperty().get().text()).startsWith("[\n  21,");
        settle();
        assertThat(model.valueProperty().get()).isEqualTo(Bytes.of("[2" + rest));

        model.buffer().replace(4, 4, "3");
        model.layout().finishTyping();
        assertThat(model.valueProperty().get()).isEqualTo(Bytes.of("[32" + rest));

        model.buffer().replace(4, 4, "4");
        model.show(TreePath.of("/b"), Bytes.of("other"), 0);
        settle();
        assertThat(model.valueProperty().get()).isEqualTo(Bytes.of("other"));
    }

    @Test
    void keepsDisplayModeWhenValueChanges() {
        model.show(TreePath.of("/a"), Bytes.of("{\"a\":1}"), 0);
        model.showAs(Display.BYTES);
        settle();
        model.show(TreePath.of("/a"), Bytes.of("{\"a\":2}"), 0);
        settle();
        assertThat(state().display()).isEqualTo(Display.BYTES);
        assertThat(shown()).contains("3a32 7d");
    }

    @Test
    void forgetsOldestFormatChoiceWhenLimitIsExceeded() {
        for (int number = 0; number <= ValueChoices.MAX_KEYS; number++) {
            context.choices().selectFormat(TreePath.of("/" + number), Optional.of(Format.XML));
        }
        assertThat(context.choices().format(TreePath.of("/0"))).isEmpty();
        assertThat(context.choices().format(TreePath.of("/1"))).contains(Format.XML);
    }

    @Test
    void showsBinaryDataAsDumpAndEditsItAsHex() {
        model.show(TreePath.of("/a"), Bytes.parse("\"\\xff\\x00a\""), 0);
        settle();
        assertThat(state().display()).isEqualTo(Display.BYTES);
        assertThat(shown()).startsWith("000000: ff00 61 ").endsWith("..a\n");
        model.setEditable(true);
        assertThat(shown()).isEqualTo("ff 00 61");
        assertThat(state().isEditable()).isTrue();
        model.buffer().change("ff 00 62 80");
        assertThat(model.valueProperty().get()).isEqualTo(Bytes.parse("\"\\xff\\x00b\\x80\""));
        model.buffer().change("ff 0");
        assertThat(model.invalidInputProperty().get()).isTrue();
        assertThat(state().failure()).containsInstanceOf(ConversionFailure.InvalidInput.class);
        assertThat(model.valueProperty().get()).isEqualTo(Bytes.parse("\"\\xff\\x00b\\x80\""));
        model.showAs(Display.BASE64);
        assertThat(shown()).isEqualTo("/wBigA==");
        assertThat(model.invalidInputProperty().get()).isFalse();
        model.setEditable(false);
        settle();
        assertThat(state().display()).isEqualTo(Display.BASE64);
        model.show(TreePath.of("/b"), Bytes.of("text"), 0);
        settle();
        assertThat(shown()).isEqualTo("text");
        assertThat(state().display()).isEqualTo(Display.AS_IS);
    }

    @Test
    void decompressesGzipAndShowsCorruptDataAsBytes() throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write("{\"a\": 1}".getBytes(StandardCharsets.UTF_8));
        }
        Bytes value = Bytes.of(packed.toByteArray());
        model.show(TreePath.of("/a"), value, 0);
        settle();
        assertThat(state().display()).isEqualTo(Display.UNPACKED);
        assertThat(shown()).isEqualTo("{\"a\": 1}");
        assertThat(model.valueProperty().get()).isEqualTo(value);
        model.show(TreePath.of("/b"), value.slice(0, 12), 0);
        settle();
        assertThat(state().display()).isEqualTo(Display.BYTES);
        assertThat(state().failure()).containsInstanceOf(ConversionFailure.Corrupt.class);
    }

    @Test
    void showingDecodedObjectDoesNotChangeValue() {
        for (Bytes stored : List.of(Samples.secret("hunter2"), Samples.JSON_SECRET)) {
            model.show(TreePath.of("/secret" + stored.size()), stored, 7);
            settle();
            assertThat(shown()).contains("resourceVersion: \"7\"", "password: '***'");
            model.setEditable(true);
            assertThat(shown()).doesNotContain("***");
            model.showAs(Display.OBJECT);
            settle();
            assertThat(state().isEditable()).isFalse();
            model.showAs(Display.AS_IS);
            model.setEditable(false);
            assertThat(shown()).isEmpty();
            settle();
            assertThat(model.valueProperty().get()).isEqualTo(stored);
        }
    }

    @Test
    void lateDecodingOfPreviousValueDoesNotReplaceCurrentValue() {
        model.show(TreePath.of("/a"), Samples.secret("hunter2"), 0);
        model.show(TreePath.of("/b"), Bytes.of("text"), 0);
        settle();
        assertThat(shown()).isEqualTo("text");
    }
}
