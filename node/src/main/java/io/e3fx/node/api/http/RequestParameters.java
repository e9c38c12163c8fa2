package io.e3fx.node.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.text.GoFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The form parameters of a request in order: body first, then query. If a name is repeated, the first value wins.
 * Immutable.
 */
public record RequestParameters(List<Parameter> parameters) {
    private static final byte[] NOTHING = {};

    /**
     * A form parameter.
     *
     * @param name the name, with each byte mapped to one character
     * @param value empty if there was no {@code =}
     */
    @SuppressWarnings("ArrayRecordComponent") // The array component breaks equals, but parameters are never compared.
    public record Parameter(String name, byte[] value) {}

    /** The form cannot be parsed. The message matches etcd's. */
    public static final class MalformedException extends Exception {
        MalformedException(String problem) {
            super(problem, null, false, false);
        }

        public String problem() {
            return String.valueOf(getMessage());
        }
    }

    /**
     * Parses the body and the query.
     *
     * @throws MalformedException for the first error; within the body or the query, an invalid semicolon separator is
     *     reported before any other error
     */
    public static RequestParameters parse(byte[] body, byte[] query) throws MalformedException {
        List<Parameter> parameters = new ArrayList<>(4);
        Reader inBody = new Reader(body, parameters);
        inBody.readAll();
        Reader inQuery = new Reader(query, parameters);
        inQuery.readAll();
        String problem = inBody.problem.isEmpty() ? inQuery.problem : inBody.problem;
        if (!problem.isEmpty()) {
            throw new MalformedException(problem);
        }
        return new RequestParameters(parameters);
    }

    /** Returns the bytes of the first parameter with this name. */
    public Optional<byte[]> first(String name) {
        for (Parameter parameter : parameters) {
            if (parameter.name().equals(name)) {
                return Optional.of(parameter.value());
            }
        }
        return Optional.empty();
    }

    /** Returns the first parameter with this name, decoded as UTF-8. */
    public Optional<String> firstText(String name) {
        return first(name).map(value -> new String(value, UTF_8));
    }

    private static final class Reader {
        private final byte[] source;
        private final List<Parameter> parameters;
        private String problem = "";

        Reader(byte[] source, List<Parameter> parameters) {
            this.source = source;
            this.parameters = parameters;
        }

        void readAll() {
            int start = 0;
            while (start < source.length) {
                int end = indexOf('&', start, source.length);
                if (indexOf(';', start, end) < end) {
                    problem = "invalid semicolon separator in query";
                } else if (end > start) {
                    readOne(start, end);
                }
                start = end + 1;
            }
        }

        private void readOne(int start, int end) {
            int equals = indexOf('=', start, end);
            byte[] name = unescaped(start, equals);
            byte[] value = equals < end ? unescaped(equals + 1, end) : NOTHING;
            parameters.add(new Parameter(new String(name, ISO_8859_1), value));
        }

        private byte[] unescaped(int from, int to) {
            int at = from;
            while (at < to && source[at] != '%' && source[at] != '+') {
                at++;
            }
            if (at == to) {
                return Arrays.copyOfRange(source, from, to);
            }
            byte[] target = new byte[to - from];
            System.arraycopy(source, from, target, 0, at - from);
            int length = at - from;
            while (at < to) {
                if (source[at] != '%') {
                    target[length++] = source[at] == '+' ? (byte) ' ' : source[at];
                    at++;
                    continue;
                }
                int octet = PercentEncoding.decode(source, at, to);
                if (octet < 0) {
                    fail(at, to);
                    return NOTHING;
                }
                target[length++] = (byte) octet;
                at += 3;
            }
            return Arrays.copyOf(target, length);
        }

        private void fail(int at, int to) {
            if (problem.isEmpty()) {
                byte[] bad = Arrays.copyOfRange(source, at, Math.min(at + 3, to));
                problem = "invalid URL escape " + GoFormat.quoted(bad);
            }
        }

        private int indexOf(char wanted, int from, int to) {
            int at = from;
            while (at < to && source[at] != wanted) {
                at++;
            }
            return at;
        }
    }
}
