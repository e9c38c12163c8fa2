package io.e3fx.app.paste;

import java.util.Random;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds a script that bash 3.2 can run. Each value has a tag such as {@code t7t}, which occurs once in the text. */
final class RandomScript {

    static final String OWN = "127.0.0.1:2379";
    static final Pattern TAG = Pattern.compile("t\\d+t");

    private static final Pattern SLOT = Pattern.compile("@[A-Z]+@");

    private static final Pattern UNREADABLE = Pattern.compile("\\$[ABN(]|\n>|,|~|extra|\\\\b");

    private static final String[] KEYS = {
        "/a",
        "/b",
        "/c",
        "/d/1",
        "/d/2",
        "/e",
        "/f",
        "/g",
        "'/s p'",
        "/staging/a",
        "$A/1",
        "\"$B\"",
        "${A:-/d}/2",
        "${C:-/e}",
        "\"${B-/f}\"",
        "/d/$i"
    };

    private static final String[] VALUES = {
        "@TAG@",
        "@TAG@",
        "@TAG@",
        "'@TAG@ > 5'",
        "\"@TAG@ $A\"",
        "'@TAG@\nb'",
        "\"@TAG@\\\\n\\$\"",
        "$'@TAG@\\tb'",
        "\"@TAG@${C:-x y}\"",
        "@TAG@${C:-\"x y\"}",
        "@TAG@${C:-$A}",
        "@TAG@$B",
        "\"@TAG@$(echo x)\"",
        "@TAG@\\ b",
        "\\\n  @TAG@",
        "'@TAG@\n> b'",
        "@TAG@{1,2}",
        "~/@TAG@",
        "@TAG@ extra",
        "\"@TAG@$N\"",
        "@TAG@\\b"
    };

    private static final String[] PUTS = {
        "@PUT@",
        "@PUT@",
        "@PUT@",
        "@PUT@",
        "  @PUT@",
        "@PUT@ 2>/dev/null",
        "@PUT@ >/dev/null 2>&1",
        "@PUT@ || exit 1",
        "@PUT@ && echo done",
        "@PUT@ || true",
        "@PUT@ && @PUT@",
        "@PUT@; @PUT@",
        "@PUT@ # note",
        "@PUT@ || { echo failed; exit 1; }",
        "ETCDCTL_API=3 @PUT@",
        "etcdctl put @KEY@ <<EOF\n@TAG@ $A\nEOF",
        "etcdctl put @KEY@ <<'EOF'\n@TAG@ $A\netcdctl put /a x\nEOF",
        "etcdctl put @KEY@ <<<@TAG@",
        "A=@DIR@",
        "export B=@DIR@",
        "A=${A:-@DIR@}",
        "C=${C:-@DIR@}",
        "B=",
        "echo \"step > 1\"",
        "N=1"
    };

    private static final String[] TRAPS = {
        "if @TEST@; then\n@BODY@\nfi",
        "if @TEST@\nthen\n@BODY@\nelse\n@BODY@\nfi",
        "if @TEST@; then @PUT@; fi",
        "if @CHECK@; then\n@BODY@\nelif @CHECK@; then\n@BODY@\nelse\n@BODY@\nfi",
        "if @CHECK@; then exit 1; fi",
        "if @CHECK@ || @CHECK@; then exit 1; fi",
        "if @CHECK@ && @CHECK@; then :; else exit 1; fi",
        "@CHECK@\nif @CHECK@; then @PUT@; exit 1; fi",
        "@CHECK@ || exit 1",
        "for i in 1 2; do\n@BODY@\ndone",
        "for A in /d /e; do @PUT@; done",
        "for i in 1 2; do\n@PUT@\nA=@DIR@\ndone",
        "echo /c | while read B; do\n@BODY@\ndone",
        "while read -r B; do @PUT@; done <<EOF\n/a\n/b\nEOF",
        "case $A in\n/d | /e)\n@BODY@\n;;\n*) @PUT@ ;;\nesac",
        "(\n@BODY@\n)",
        "{\n@BODY@\n}",
        "@TEST@ && @PUT@",
        "@TEST@ || @PUT@",
        "@TEST@ &&\n\n@PUT@",
        "@PUT@ || @PUT@",
        "! @PUT@ && @PUT@",
        "@TEST@ || true && @PUT@",
        "@TEST@ && A=@DIR@",
        "@TEST@ && exit 0",
        "@TEST@ || exit 1",
        "exit",
        "@PUT@ || echo failed && @PUT@",
        "@PUT@ || exit 1; @PUT@",
        "@PUT@ && exit",
        ": ${C:?}",
        "printf -v A /e",
        "@TEST@",
        "export REJECTED=0; set -e",
        "export REJECTED=0; set -eo pipefail",
        "exec @PUT@",
        "@PUT@ &",
        "@PUT@ | cat",
        "@PUT@ >out",
        "echo @TAG@ | etcdctl put @KEY@",
        "x=$(etcdctl put /a @TAG@)",
        "echo \"$(etcdctl put $A/1 @TAG@)\"",
        "eval 'etcdctl put /b @TAG@'",
        "eval A=/e",
        "trap 'etcdctl put /c @TAG@' EXIT",
        "echo /a | xargs -I % etcdctl put % @TAG@",
        "echo etcdctl put /a @TAG@",
        "sh -c 'etcdctl put /a \"@TAG@$A\"'",
        "bash <<'EOF'\netcdctl put /b @TAG@\nEOF",
        "# etcdctl put /a @TAG@",
        "cat >/dev/null <<EOF\netcdctl put /a @TAG@\nEOF",
        "etcdctl del @KEY@",
        "etcdctl del --prefix /d",
        "etcdctl --endpoints=" + OWN + " put @KEY@ @VALUE@",
        "etcdctl --endpoints=other:1 put @KEY@ @VALUE@",
        "etcdctl --endpoints=other:1 put @KEY@ @VALUE@",
        "etcdctl --endpoints=third:1 put @KEY@ @VALUE@",
        "put() { etcdctl put \"/staging$1\" \"$2\"; }\nput /a @TAG@",
        "f() {\n@BODY@\n}\n@PUT@\nf",
        "function g {\n@BODY@\n}\nA=@DIR@\n@PUT@\n@TEST@ && g",
        "die() { exit 1; }\n@TEST@ || die",
        "e() { etcdctl \"$@\"; }\ne put @KEY@ @TAG@",
        "etcdctl() { command etcdctl \"$1\" \"/staging$2\" \"$3\"; }",
        "shopt -s expand_aliases\nalias p='etcdctl put /a'\np @TAG@",
        "alias etcdctl='echo'",
        "unset A",
        "read A <<</e",
        "A=@DIR@ B=$A",
        ": ${C:=/g}",
        "((N++))",
        "A=$(echo /e)",
        "A=/e | cat",
        "export $(grep -v '^#' .env | xargs)",
        "export A=@DIR@ $(cat .env)",
        "while IFS== read -r k v; do export \"$k=$v\"; done <.env",
        "declare \"$(tail -n 1 .env)\"",
        "unset $(cut -d= -f1 .env)",
        "etcdctl txn -i\nput /a @TAG@",
        "cat <<EOF\nTo clean up: etcdctl del --prefix /d\nEOF",
        "cat <<EOF\n$(etcdctl put /a @TAG@)\nEOF",
        "cat <<EOF | sh\netcdctl put /a @TAG@\nEOF",
        "{\ncat <<EOF\netcdctl put /a @TAG@\nEOF\n} | sh",
        "log() { @HELPER@; }\nlog",
        "log() { @HELPER@; @HELPER@; }\nexport REJECTED=0; set -e\nlog",
        "sh ./more",
        "@PUT@; sh ./more",
        ". ./lib\nput /a @TAG@",
        "eval \"$(cat lib)\"\nput /a @TAG@",
        "declare -x A=@DIR@",
        "declare -r R=@DIR@\netcdctl put $R/1 @TAG@",
        "declare -rx R=@DIR@\nR=@DIR@\netcdctl put $R/2 @TAG@",
        "declare -i N=1+1",
        "IFS=/"
    };

    private static final String[] TESTS = {
        "true", "false", "ls absent", "cat absent", "cd absent", "[ \"$A\" = /d ]", "[[ -n $B && -z $C ]]"
    };
    private static final String[] CHECKS = {
        "@TEST@",
        "! @TEST@",
        "command -v etcdctl",
        "! command -v etcdctl",
        "etcdctl endpoint health",
        "! etcdctl endpoint health",
        "[ $? -eq 0 ]",
        "[ $? -ne 0 ]"
    };
    private static final String[] HELPERS = {
        "if @TEST@; then echo; fi",
        "if @TEST@; then return 1; fi",
        "@TEST@",
        "@TEST@ && echo",
        "@TEST@ && echo || true",
        "@TEST@ || return",
        "@TEST@ || return 0",
        "( @TEST@ && echo )",
        "return 0"
    };
    private static final String[] DIRECTORIES = {"/d", "/e", "/a"};

    private final Random random;
    private final boolean hasFewTraps;
    private int tagCount;
    private int depth;

    private RandomScript(long seed) {
        // Neighbouring seeds give similar first numbers.
        random = new Random(new Random(seed).nextLong());
        hasFewTraps = seed % 2 == 0;
    }

    static String of(long seed) {
        RandomScript script = new RandomScript(seed);
        return script.lines(script.random.nextInt(3, 12)) + "\n";
    }

    private String lines(int count) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < count; i++) {
            String template = pick(depth < 2 && random.nextInt(hasFewTraps ? 16 : 3) == 0 ? TRAPS : PUTS);
            // A function that defines and calls itself would never return.
            boolean isRecursive = depth > 0 && (template.startsWith("f()") || template.startsWith("function"));
            text.append(i == 0 ? "" : "\n").append(fill(isRecursive ? "@PUT@" : template));
        }
        return text.toString();
    }

    private String fill(String template) {
        return SLOT.matcher(template)
                .replaceAll(slot -> Matcher.quoteReplacement(
                        switch (slot.group()) {
                            case "@PUT@" -> fill("etcdctl put @KEY@ @VALUE@");
                            case "@KEY@" -> pick(KEYS, key -> !key.contains("$") || key.contains("-"));
                            case "@VALUE@" ->
                                fill(pick(VALUES, UNREADABLE.asPredicate().negate()));
                            case "@TAG@" -> "t" + ++tagCount + "t";
                            case "@DIR@" -> pick(DIRECTORIES);
                            case "@TEST@" -> pick(TESTS);
                            case "@HELPER@" -> fill(pick(HELPERS));
                            case "@CHECK@" -> fill(pick(CHECKS));
                            default -> nested(() -> ":\n" + lines(random.nextInt(1, 3)));
                        }));
    }

    private String nested(Supplier<String> body) {
        depth++;
        String text = body.get();
        depth--;
        return text;
    }

    /** One unreadable put makes a text not plain, so half of the scripts mostly have the usual choices. */
    private String pick(String[] choices, Predicate<String> isUsual) {
        boolean mustBeUsual = hasFewTraps && random.nextInt(8) > 0;
        return pick(mustBeUsual ? Stream.of(choices).filter(isUsual).toArray(String[]::new) : choices);
    }

    private String pick(String[] choices) {
        return choices[random.nextInt(choices.length)];
    }
}
