package io.e3fx.app.paste;

import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.TextReaders;
import io.e3fx.keyspace.formats.TextReaders.Calls;
import io.e3fx.keyspace.task.Messages;
import java.util.regex.Pattern;

/** A pasted text that may be a script, for a tab with v2 or v3 keys. Immutable. */
public record ScriptText(String text, boolean isV2, TabAddresses addresses, Messages texts)
        implements TextReaders.Commands {

    /** An option, an address or a variable follows curl in a command, but not in "Use curl to call the API". */
    private static final Pattern PROGRAM =
            Pattern.compile("etcdctl(\\.exe)?\\s|\\setcdctl$|e3fx ctl |curl(\\.exe)?\\s+\\S{0,200}?([-/:$%<]|\\.\\w)");

    @Override
    public ImportSource.Parsed read() throws InvalidFileException {
        return PastedPuts.read(text, isV2, addresses, texts);
    }

    @Override
    public Calls calls() {
        // The reader also takes "put" without its program, which is a word of English too.
        if (!Launch.namesEtcdctl(text) || text.contains(Word.MARK)) {
            return Calls.NONE;
        }
        if (PastedPuts.isTooLong(text)) {
            return new Calls(false, true, false);
        }
        boolean mayWrite = false;
        boolean isConfigured = false;
        ScriptLines script = ScriptLines.of(text);
        while (script.hasNext()) {
            ScriptLines.Line line = script.next();
            boolean isCall = script.reader.lastEtcdctlLine() == line.first();
            mayWrite |= !line.writes().isEmpty();
            isConfigured |= isCall && line.source().contains("ETCDCTL_");
        }
        return new Calls(script.reader.runsEtcdctl(), mayWrite, isConfigured);
    }

    @Override
    public boolean namesProgram(String part) {
        return PROGRAM.matcher(part).find();
    }
}
