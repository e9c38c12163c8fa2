package io.e3fx.app.ui.value;

import atlantafx.base.theme.Styles;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.KeyFormat;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.ui.Banner.Tone;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.DisclosureBoxes;
import io.e3fx.client.Bytes;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.kubernetes.Decryption;
import io.e3fx.keyspace.kubernetes.EncryptedValue;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.JsonMistake;
import io.e3fx.keyspace.syntax.Mistake;
import io.e3fx.keyspace.syntax.YamlMistake;
import java.util.List;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

/** The bar below a value, which shows a syntax error or what could mislead about the display mode. Hidden if there is no message. */
final class ProblemBar extends HBox implements AutoCloseable {

    private final ValueViewModel model;
    private final Texts texts;
    private final DisclosureBoxes boxes;
    private final IconView picture = Icon.INFO.view();
    private final Label message = Nodes.label("", "problem-sentence");
    private final Button jump;
    private final Button back;
    private final Button loadKeys;
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<FormatCheck.Invalid> syntaxError = Optional.empty();
    private Optional<ValueWarning.LostBytes> lostBytes = Optional.empty();

    /** Moves the cursor to a position in the value. */
    interface Jump {
        void to(int line, int column);
    }

    ProblemBar(ValueViewModel model, ValueContext context, Jump jumping, Runnable focusValue) {
        this.model = model;
        texts = context.texts();
        loadKeys = EncryptionPrompt.button(context);
        loadKeys.getStyleClass().addAll(Styles.FLAT, Styles.ACCENT);
        boxes = new DisclosureBoxes(texts, model::disclose);
        getStyleClass().add("problem-bar");
        setAlignment(Pos.CENTER_LEFT);
        message.setWrapText(true);
        Controls ui = new Controls(texts, "value");
        Runnable showAsIs = () -> {
            model.showAs(Display.AS_IS);
            focusValue.run();
        };
        Runnable showError = () -> {
            model.showEditableText();
            syntaxError.ifPresent(error -> jumping.to(error.line(), error.column()));
        };
        jump = ui.id("problem", ui.button("jump", showError, Styles.FLAT, Styles.ACCENT));
        back = ui.id("as-is", ui.button("back", showAsIs, Styles.FLAT, Styles.ACCENT));
        getChildren().addAll(picture, Nodes.truncating(message), jump, back, loadKeys, Nodes.spacer(), boxes);
        subscriptions.watch(model.contentProperty(), content -> lostBytes = ValueWarning.LostBytes.of(content.bytes()));
        subscriptions.onChange(
                this::show,
                model.stateProperty(),
                model.contentProperty(),
                model.decryption().resultProperty());
        subscriptions.add(
                model.stateProperty().map(now -> now.wishes().disclosure()).subscribe(boxes::select));
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private void show() {
        ValueState now = model.stateProperty().get();
        syntaxError = Optional.empty();
        EncodedText content = model.contentProperty().get();
        Bytes value = model.decryption().plaintext().orElse(content.bytes());
        Optional<Decryption.Failed> encrypted = model.decryption().failure();
        Nodes.show(loadKeys, encrypted.filter(Decryption.Failed::needsKey).isPresent());
        boxes.offerFor(now.display() == Display.OBJECT ? List.of(value) : List.of());
        if (content.missingAt().isPresent()) {
            showMissing(content, now);
        } else if (now.failure().isPresent()) {
            showFailure(now, now.failure().get());
        } else if (encrypted.isPresent()) {
            showMessage(Tone.INFO, encrypted.get().describe(texts));
        } else if (model.decryption().plaintext().isPresent() && now.display() == Display.OBJECT) {
            showMessage(
                    Tone.INFO,
                    texts.get(
                            "kubernetes.decrypted",
                            EncryptedValue.of(content.bytes()).orElseThrow().keyName()));
        } else if (now.display().isText() && now.check().orElse(null) instanceof FormatCheck.Invalid error) {
            invalid(now, error);
        } else if (lostBytes.isPresent()) {
            display(Tone.WARNING, describe(lostBytes.get()));
        } else if (needsRemark(now.display())) {
            showMessage(Tone.INFO, texts.get("display.remark." + now.display()));
        } else {
            checked(now, now.check());
        }
        Nodes.show(jump, syntaxError.isPresent());
        Nodes.show(back, !now.display().isText() && now.facts().bytes() == ByteKind.TEXT);
    }

    /** Whether there is more to say about the display mode than its name. */
    private boolean needsRemark(Display display) {
        return switch (display) {
            case FORMATTED, MINIFIED, PROTOBUF -> true;
            case OBJECT -> boxes.isVisible();
            case AS_IS, EXPANDED, UNESCAPED, DECODED, DECODED_BYTES, BYTES, HEX, BASE64, UNPACKED -> false;
        };
    }

    private void showMissing(EncodedText content, ValueState now) {
        int offset = content.missingAt().orElseThrow();
        String text = content.text();
        int character = text.codePointAt(offset);
        if (now.display().isExpansion()) {
            text = model.buffer().text();
            offset = Math.max(0, text.indexOf(character));
        }
        int line = 1 + (int) text.chars().limit(offset).filter(c -> c == '\n').count();
        String reason = texts.get(
                "value.rejected.character",
                content.charset().name(),
                Character.toString(character),
                "U+%04X".formatted(character));
        syntaxError = Optional.of(new FormatCheck.Invalid(line, offset - text.lastIndexOf('\n', offset), reason));
        showMessage(Tone.DANGER, reason);
    }

    private void checked(ValueState now, Optional<FormatCheck> check) {
        switch (check.orElse(null)) {
            case FormatCheck.Unchecked(FormatCheck.Reason reason)
            when reason == FormatCheck.Reason.TOO_LARGE || reason == FormatCheck.Reason.TOO_DEEP ->
                showMessage(Tone.INFO, texts.get("value.unchecked." + reason, formatName(now)));
            case FormatCheck.Unchecked _, FormatCheck.Valid _, FormatCheck.Invalid _ -> Nodes.show(this, false);
            case null -> Nodes.show(this, false);
        }
    }

    private void showFailure(ValueState now, ConversionFailure failure) {
        switch (failure) {
            case ConversionFailure.Broken broken -> invalid(now, broken.error());
            case ConversionFailure.Impossible impossible ->
                showMessage(Tone.WARNING, texts.get("value.rejected." + impossible.reason(), formatName(now)));
            case ConversionFailure.InvalidText invalidText ->
                showMessage(
                        Tone.WARNING,
                        texts.get(
                                "value.rejected.charset", invalidText.charset().name()));
            case ConversionFailure.ReadOnlyView _ -> showMessage(Tone.WARNING, texts.get("value.rejected.view"));
            case ConversionFailure.NoComments _ ->
                showMessage(
                        Tone.INFO,
                        texts.get(now.format() == Format.JSON ? "value.noComments.json" : "value.noComments"));
            case ConversionFailure.Corrupt _ -> showMessage(Tone.WARNING, texts.get("value.rejected.corrupt"));
            case ConversionFailure.InvalidInput _ ->
                showMessage(Tone.DANGER, texts.get("value.rejected.typed." + now.display()));
            case ConversionFailure.InvalidBase64 _ -> showMessage(Tone.WARNING, texts.get("value.rejected.base64"));
        }
    }

    private void invalid(ValueState now, FormatCheck.Invalid error) {
        syntaxError = Optional.of(error);
        showMessage(
                Tone.DANGER,
                texts.get(
                        "value.invalid",
                        formatName(now),
                        String.valueOf(error.line()),
                        String.valueOf(error.column()),
                        error.mistake().map(this::describe).orElse(error.message())));
    }

    private String describe(Mistake mistake) {
        return switch (mistake) {
            case JsonMistake known -> texts.get("value.mistake." + known);
            case YamlMistake known -> texts.get("value.mistake." + known);
            case Mistake.RepeatedKey(String name, int line) ->
                texts.get("value.mistake.repeated", name, String.valueOf(line));
        };
    }

    private String describe(ValueWarning.LostBytes lost) {
        return texts.get("editor.replaced", lost.replacementCount());
    }

    private String formatName(ValueState now) {
        return texts.get(KeyFormat.titleOf(now.format(), now.value().name()));
    }

    /** No message hides the warning about replacement characters, which may be the cause of a syntax error. */
    private void showMessage(Tone tone, String text) {
        display(tone, lostBytes.map(lost -> text + "\n" + describe(lost)).orElse(text));
    }

    private void display(Tone tone, String text) {
        tone.applyTo(this);
        picture.show(tone.icon());
        message.setText(text);
        Nodes.show(this, true);
    }
}
