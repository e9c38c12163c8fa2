package io.e3fx.node.api.http;

/** URL percent-encoding. */
final class PercentEncoding {
    private PercentEncoding() {}

    /** Decodes the escape at offset {@code at}; returns -1 if it is malformed. */
    static int decode(byte[] source, int at, int end) {
        if (end - at < 3) {
            return -1;
        }
        int high = Character.digit((char) (source[at + 1] & 0xff), 16);
        int low = Character.digit((char) (source[at + 2] & 0xff), 16);
        return high < 0 || low < 0 ? -1 : high << 4 | low;
    }

    /** Percent-encodes a path as Go does. Each character of {@code path} stands for one byte. */
    static String encodePath(String path) {
        StringBuilder encoded = new StringBuilder(path.length() + 16);
        for (int i = 0; i < path.length(); i++) {
            char octet = path.charAt(i);
            if (needsNoEscape(octet)) {
                encoded.append(octet);
            } else {
                encoded.append("%%%02X".formatted((int) octet));
            }
        }
        return encoded.toString();
    }

    private static boolean needsNoEscape(char octet) {
        return (octet >= 'a' && octet <= 'z')
                || (octet >= 'A' && octet <= 'Z')
                || (octet >= '0' && octet <= '9')
                || "-_.~$&+,/:;=@".indexOf(octet) >= 0;
    }
}
