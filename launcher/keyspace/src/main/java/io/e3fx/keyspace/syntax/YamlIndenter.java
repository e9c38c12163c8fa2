package io.e3fx.keyspace.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.scanner.ScannerImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.tokens.Token;
import org.snakeyaml.engine.v2.tokens.Token.ID;

/**
 * Pretty-prints valid YAML by copying its tokens, and changing only the indentation and the spaces between them. Every
 * line remains a line. The library's emitter is not used, because it adds blank lines, moves comments and respells
 * strings.
 */
final class YamlIndenter {
    private static final int INDENT = 2;
    private static final Pattern EXPLICIT_INDENT = Pattern.compile("[|>][-+]?[1-9]");

    /**
     * An open block collection, with the column of its entries before and after formatting.
     *
     * @param opener {@code BlockEntry} for a sequence in the column of its key, which has no start and end tokens
     */
    private record Block(ID opener, int oldColumn, int column) {
        int moved(int old) {
            return Math.max(0, old + column - oldColumn);
        }
    }

    private static final Block DOCUMENT = new Block(ID.StreamStart, -INDENT, -INDENT);

    /** The scanner's positions count code points. */
    private final int[] source;

    private final StringBuilder out = new StringBuilder();
    private final List<Block> blocks = new ArrayList<>(List.of(DOCUMENT));
    /** The blocks that have ended since the last copied token, innermost first. Comments may still belong to them. */
    private final List<Block> ended = new ArrayList<>();

    private ID previous = ID.StreamStart;
    private int copied;
    private int flowDepth;
    /** A comment further to the right would become a part of the preceding block scalar. */
    private int maxCommentColumn = Integer.MAX_VALUE;

    private YamlIndenter(String text) {
        source = text.codePoints().toArray();
    }

    /** Returns the formatted text, with LF line endings and without a byte order mark. */
    static String format(String value, LoadSettings settings) {
        String text = value.replaceFirst("^\uFEFF", "").replaceAll("\r\n?", "\n");
        YamlIndenter indenter = new YamlIndenter(text);
        new ScannerImpl(settings, new StreamReader(settings, text)).forEachRemaining(indenter::accept);
        return indenter.out.toString();
    }

    private void accept(Token token) {
        ID id = token.getTokenId();
        int start = token.getStartMark().orElseThrow().getIndex();
        int end = token.getEndMark().orElseThrow().getIndex();
        int oldColumn = token.getStartMark().orElseThrow().getColumn();
        if (flowDepth == 0) {
            trackBlocks(id, oldColumn);
        }
        if (start == end && id != ID.StreamEnd) {
            return;
        }
        copyGap(text(copied, start), id, oldColumn);
        copyToken(text(start, end));
        flowDepth += opensFlow(id) ? 1 : closesFlow(id) ? -1 : 0;
        copied = end;
        previous = id;
        ended.clear();
    }

    private void trackBlocks(ID id, int oldColumn) {
        boolean endsMappingEntry = id == ID.Key || id == ID.Value || id == ID.BlockEnd;
        if (endsMappingEntry && blocks.getLast().opener() == ID.BlockEntry) {
            ended.add(blocks.removeLast());
        }
        boolean startsUnindentedSequence =
                id == ID.BlockEntry && blocks.getLast().opener() == ID.BlockMappingStart;
        if (id == ID.BlockMappingStart || id == ID.BlockSequenceStart || startsUnindentedSequence) {
            blocks.add(new Block(id, oldColumn, contentColumn()));
        } else if (id == ID.BlockEnd) {
            ended.add(blocks.removeLast());
        }
    }

    /** Copies the whitespace and the comments before a token. */
    private void copyGap(String gap, ID next, int oldColumn) {
        Block block = blocks.getLast();
        int column = flowDepth > 0 || oldColumn == block.oldColumn() ? block.moved(oldColumn) : contentColumn();
        String[] lines = gap.split("\n", -1);
        for (int index = 0; index < lines.length; index++) {
            out.append(index > 0 ? "\n" : "");
            String line = lines[index];
            int hash = line.indexOf('#');
            if (hash >= 0 && isAtLineStart()) {
                int wanted = hash == oldColumn && hash > 0 ? column : commentColumn(hash);
                out.repeat(' ', Math.min(wanted, maxCommentColumn)).append(line, hash, line.length());
                maxCommentColumn = Integer.MAX_VALUE;
            } else if (!line.isBlank()) {
                // A trailing comment, whose spaces may align it with others, or the rest of an unknown directive.
                out.append(line);
            }
        }
        if (next != ID.StreamEnd) {
            out.repeat(' ', isAtLineStart() ? column : spacesBefore(next, gap));
        }
    }

    /** Moves a comment with the innermost block that it is in. A comment in the first column stays there. */
    private int commentColumn(int oldColumn) {
        for (List<Block> candidates : List.of(ended, blocks.reversed())) {
            for (Block block : candidates) {
                if (oldColumn > 0 && block.oldColumn() <= oldColumn) {
                    return block.moved(oldColumn);
                }
            }
        }
        return 0;
    }

    private int spacesBefore(ID next, String gap) {
        boolean isPunctuation = next == ID.Value || next == ID.FlowEntry || closesFlow(next);
        if (!isPunctuation) {
            return opensFlow(previous) ? 0 : 1;
        }
        // After other tokens the space can matter: without it, the colon in "*a : b" is a part of the alias.
        boolean isOptional = previous == ID.Scalar || opensFlow(previous) || closesFlow(previous);
        return isOptional || gap.isEmpty() ? 0 : 1;
    }

    private void copyToken(String token) {
        List<String> lines = List.of(token.split("\n", -1));
        List<String> rest = lines.subList(1, lines.size());
        out.append(lines.getFirst());
        maxCommentColumn = Integer.MAX_VALUE;
        if (token.startsWith("|") || token.startsWith(">")) {
            copyBlockScalar(lines.getFirst(), rest);
            return;
        }
        for (String line : rest) {
            int old = indentOf(line);
            copyLine(line, old, blocks.getLast().moved(old));
        }
    }

    private void copyBlockScalar(String header, List<String> lines) {
        Block block = blocks.getLast();
        int oldColumn = lines.stream()
                .filter(line -> indentOf(line) < line.length())
                .mapToInt(YamlIndenter::indentOf)
                .findFirst()
                .orElse(Integer.MAX_VALUE);
        boolean keepsIndent =
                block.equals(DOCUMENT) || EXPLICIT_INDENT.matcher(header).lookingAt();
        for (String line : lines) {
            if (keepsIndent) {
                copyLine(line, Math.max(0, block.oldColumn()), Math.max(0, block.column()));
            } else {
                copyLine(line, oldColumn, contentColumn());
            }
        }
        maxCommentColumn = Math.max(0, block.column());
    }

    /** Starts a new line, and moves the text that begins in {@code oldColumn} to {@code column}. */
    private void copyLine(String line, int oldColumn, int column) {
        out.append('\n');
        if (line.length() > oldColumn) {
            out.repeat(' ', column).append(line, oldColumn, line.length());
        }
    }

    private int contentColumn() {
        return blocks.getLast().column() + INDENT;
    }

    private boolean isAtLineStart() {
        return out.isEmpty() || out.charAt(out.length() - 1) == '\n';
    }

    private String text(int start, int end) {
        return new String(source, start, end - start);
    }

    private static int indentOf(String line) {
        return (int) line.chars().takeWhile(c -> c == ' ').count();
    }

    private static boolean opensFlow(ID id) {
        return id == ID.FlowMappingStart || id == ID.FlowSequenceStart;
    }

    private static boolean closesFlow(ID id) {
        return id == ID.FlowMappingEnd || id == ID.FlowSequenceEnd;
    }
}
