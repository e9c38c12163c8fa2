package io.e3fx.launcher.etcdctl;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A shell-like script of etcdctl commands.
 *
 * <p>A command has the form {@code [VARIABLE=value …] etcdctl WORD… [&] [# strictness]}. To give it input, put
 * {@code printf 'text' |} before it. Words may be single-quoted, and {@code $NAME} is replaced when the script runs.
 * Lines that start with {@code #} are comments.
 *
 * <p>A command with {@code &} runs in the background. The line {@code wait} waits for it to exit. The line
 * {@code interrupt N} simulates Ctrl+C once it has printed N lines.
 *
 * @param name the resource name
 */
record Script(String name, List<Step> steps) {

    Script {
        steps = List.copyOf(steps);
    }

    static Script resource(String name) throws IOException {
        try (InputStream in = Script.class.getResourceAsStream("/etcdctl/" + name)) {
            if (in == null) {
                throw new IOException("no resource /etcdctl/" + name);
            }
            return parse(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    static Script parse(String name, String text) {
        List<Step> steps = new ArrayList<>();
        int number = 0;
        for (String line : text.split("\n")) {
            number++;
            if (!line.isBlank() && !line.startsWith("#")) {
                steps.add(step(number, line));
            }
        }
        return new Script(name, steps);
    }

    private static Step step(int number, String line) {
        Step.Strictness strictness = Step.Strictness.EXACT;
        List<String> words = new ArrayList<>(words(line));
        if (words.size() > 2 && words.get(words.size() - 2).equals("#")) {
            strictness = switch (words.removeLast()) {
                case "usage" -> Step.Strictness.USAGE;
                case "error" -> Step.Strictness.SOME_ERROR;
                case String other -> throw bad(number, other);
            };
            words.removeLast();
        }
        if (words.getFirst().equals("wait")) {
            return new Step.Wait(number, line, strictness);
        }
        if (words.getFirst().equals("interrupt")) {
            return new Step.Interrupt(number, line, strictness, Integer.parseInt(words.get(1)));
        }
        String input = "";
        if (words.getFirst().equals("printf") && words.get(2).equals("|")) {
            input = words.get(1).replace("\\n", "\n");
            words.subList(0, 3).clear();
        }
        Map<String, String> environment = new LinkedHashMap<>();
        while (words.getFirst().matches("[A-Z_]+=.*")) {
            String[] variable = words.removeFirst().split("=", 2);
            environment.put(variable[0], variable[1]);
        }
        boolean isBackground = words.getLast().equals("&");
        if (isBackground) {
            words.removeLast();
        }
        if (!words.getFirst().equals("etcdctl")) {
            throw bad(number, words.getFirst());
        }
        return new Step.Run(
                number,
                line,
                List.copyOf(words.subList(1, words.size())),
                environment,
                input,
                isBackground,
                strictness);
    }

    private static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean isQuoted = false;
        boolean isWord = false;
        for (char c : line.toCharArray()) {
            if (c == '\'') {
                isQuoted = !isQuoted;
                isWord = true;
            } else if (c == ' ' && !isQuoted) {
                if (isWord) {
                    words.add(word.toString());
                }
                word.setLength(0);
                isWord = false;
            } else {
                word.append(c);
                isWord = true;
            }
        }
        if (isWord) {
            words.add(word.toString());
        }
        return words;
    }

    private static IllegalArgumentException bad(int number, String word) {
        return new IllegalArgumentException("line " + number + ": what is '" + word + "'?");
    }
}
