package io.e3fx.app.paste;

import java.util.regex.Pattern;

/** Recognizes the prompt at the start of a line that was copied from a terminal. */
final class Prompts {

    private static final String WRAPPERS = "ssh|kubectl|k3s|oc|docker|docker-compose|podman|crictl|nerdctl"
            + "|ctr|microk8s|minikube|vagrant|gcloud|lxc|nsenter";
    private static final String STARTERS = WRAPPERS + "|sudo|export|alias|curl|etcdctl|e3fx";
    private static final String COMMAND = "(?=(?:\\S{0,200}/)?(?:" + STARTERS + ")\\s|[A-Z_]{1,100}=)";

    /** A prompt. Its group {@code host} names the machine, and its group {@code windows} is a Windows prompt. */
    static final Pattern PROMPT = Pattern.compile(String.join(
            "|",
            "(?<windows>PS(?: [^>\\n]{0,300})?> ?|[A-Za-z]:\\\\[^>\\n\"|]{0,300}(?<! |\\d)>)",
            // [root@n1 ~]#, (venv) me@n1:~/src (main)$, core@vm ~ $, me@mac ~ %, and Bitnami's nameless user
            "(?:\\([^)\\n]{1,60}\\) ?)?\\[?(?:I have no name!|[\\w.-]{1,60})@(?<host>[\\w.-]{1,100})"
                    + "[^\\n'\"=|;$#%>]{0,300}(?:[$#%>] |][$#]|[$#](?=[a-z./E]))",
            // sh-4.4#, / #, n1:~ #, [~]$
            "(?:-?(?:ba|z)?sh-[\\d.]{1,9}|[/~][^\\s$#]{0,200} |[\\w.-]{1,60}:[/~][^\\s$#]{0,200} ?|\\[[^]\\n]{0,200}])[$#] ",
            "(?:[$%>\u276f\u03bb]|>>) ",
            "(?:[\\w.-]{1,60} ?[$%]|[\\w.-]{1,60}#|\u279c +\\S{1,200}(?: git:\\S{1,200})?(?: \u2717)?) " + COMMAND));

    /** A number sign before a command. It is root's prompt, or it comments the command out. */
    static final Pattern HASH = Pattern.compile("# +" + COMMAND);

    /**
     * A number sign that always counts as a prompt. If it were skipped as a comment, the next lines would lose the
     * wrapper that says where they run.
     */
    static final Pattern HASH_BEFORE_WRAPPER = Pattern.compile(
            "# +(?:" + COMMAND + "(?=[^\\n]{0,200}?\\b(?:" + WRAPPERS + ") )|(?=[^\\n]{0,2000}\\\\ *\\r?\\n))");

    private Prompts() {}
}
