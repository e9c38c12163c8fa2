package io.e3fx.icons;

/**
 * The app's glyphs, drawn on a 24-unit square grid with two-unit strokes and round caps. Small parts are filled where
 * that helps recognition. {@link #view()} creates a node for a glyph.
 */
public enum Icon {
    /** The leader: a crown. */
    LEADER("M4 8l4 4 4-7 4 7 4-4-2 10H6z", "M6 17.5h12v2.5H6z"),
    /** A follower: an outlined circle with a small centre. */
    FOLLOWER(Path.circle(12, 12, 8), Path.circle(12, 12, 2)),
    /** A member that is down: a crossed circle. */
    DOWN(Path.circle(12, 12, 9) + "M9 9l6 6M15 9l-6 6", ""),
    /** A member that is starting: a ring that is not closed yet. */
    STARTING("M12 3a9 9 0 1 1-8.5 6", Path.circle(6, 5.4, 1.5)),
    KEY(Path.circle(8, 16, 4.5) + "M11.2 12.8L20 4M16 8l3 3M13.5 10.5l2 2", ""),
    /** A closed directory. */
    DIRECTORY(
            "M3 6.5a1.5 1.5 0 0 1 1.5-1.5H9l2.5 3h8a1.5 1.5 0 0 1 1.5 1.5v8a1.5 1.5 0 0 1-1.5 1.5h-15A1.5 1.5 0 0 1 3 17.5z",
            ""),
    DIRECTORY_OPEN("M3.5 19V6.5A1.5 1.5 0 0 1 5 5h4.2l2.5 3H18a1.5 1.5 0 0 1 1.5 1.5V11M3.5 19L6.5 11H22l-3 8z", ""),
    /** TTL: a clock. */
    CLOCK(Path.circle(12, 12, 9) + "M12 7v5l3.5 2", ""),
    /** A hidden key: a crossed-out eye. */
    HIDDEN("M3 12c2.4-4 5.4-6 9-6s6.6 2 9 6c-2.4 4-5.4 6-9 6s-6.6-2-9-6zM5 20L19 4", Path.circle(12, 12, 2.4)),
    /** Live data: a filled dot in a ring. */
    LIVE(Path.circle(12, 12, 8.5), Path.circle(12, 12, 4.5)),
    /** Stale data: a broken ring around a small dot. */
    STALE("M8.8 4.1A8.5 8.5 0 0 1 19.9 15.2M15.2 19.9A8.5 8.5 0 0 1 4.1 8.8", Path.circle(12, 12, 2)),
    START("", "M7 4.2c0-1 1-1.5 1.8-1l11.2 7.8c.8.5.8 1.5 0 2L8.8 20.8c-.8.5-1.8 0-1.8-1z"),
    STOP("", "M7 5h10a2 2 0 0 1 2 2v10a2 2 0 0 1-2 2H7a2 2 0 0 1-2-2V7a2 2 0 0 1 2-2z"),
    /** Kill: a bolt. */
    KILL("M13 3L5.5 13.5H11L10 21l8.5-11.5H13z", ""),
    RESTART("M19.5 8.5a8.5 8.5 0 1 0 1 4M20 4v4.5h-4.5", ""),
    /** Connect: a plug. */
    CONNECT("M8 3v5M16 3v5M5.5 8h13v3.5a6.5 6.5 0 0 1-13 0zM12 18v3", ""),
    /** Disconnect: a crossed-out plug. */
    DISCONNECT(
            "M8 3v2M16 3v5M18.5 8v3.5a6.5 6.5 0 0 1-1 3.5M5.5 9v2.5A6.5 6.5 0 0 0 14.5 17.5M12 18v3M10.5 8h8M4 4l16 16",
            ""),
    /** An address: a chain link. */
    LINK(
            "M10 14a4 4 0 0 0 5.7 0l3.5-3.5a4 4 0 0 0-5.7-5.7L12 6.3M14 10a4 4 0 0 0-5.7 0l-3.5 3.5a4 4 0 0 0 5.7 5.7L12 17.7",
            ""),
    /** Several members on one machine. */
    CLUSTER(
            Path.circle(12, 6, 3)
                    + Path.circle(5.5, 17.5, 2.5)
                    + Path.circle(18.5, 17.5, 2.5)
                    + "M10.5 8.8L6.8 15M13.5 8.8l3.7 6.2M8.2 17.5h7.6",
            ""),
    /** Users: one in front of another. */
    USERS(Path.circle(9, 8, 4) + "M2.5 20a6.5 6.5 0 0 1 13 0M15.5 4.5a4 4 0 0 1 0 7M18.5 14.5a6.5 6.5 0 0 1 3 5.5", ""),
    /** Storage: a database. */
    STORAGE("M4.5 6a7.5 3 0 1 0 15 0a7.5 3 0 1 0 -15 0zM4.5 6v12a7.5 3 0 0 0 15 0V6M4.5 12a7.5 3 0 0 0 15 0", ""),
    ADD("M12 4.5v15M4.5 12h15", ""),
    ADD_KEY(Path.circle(7.5, 16.5, 4) + "M10.4 13.6L16 8M13.5 10.5l2.3 2.3M19 2.5v6M16 5.5h6", ""),
    ADD_DIRECTORY(
            "M3 6.5a1.5 1.5 0 0 1 1.5-1.5H9l2.5 3h8a1.5 1.5 0 0 1 1.5 1.5v8a1.5 1.5 0 0 1-1.5 1.5h-15A1.5 1.5 0 0 1 3 17.5zM12 11v5M9.5 13.5h5",
            ""),
    /** Edit: a pencil. */
    EDIT("M4 20l1-4.5L16 4.5a2 2 0 0 1 2.8 0l.7.7a2 2 0 0 1 0 2.8L8.5 19zM14 6.5l3.5 3.5", ""),
    /** Save: an arrow into a tray. */
    SAVE("M12 3.5v10.5M7.5 10l4.5 4.5 4.5-4.5M4 16v2.5A1.5 1.5 0 0 0 5.5 20h13a1.5 1.5 0 0 0 1.5-1.5V16", ""),
    /** Revert to the server's value. */
    REVERT("M9 5L4.5 9.5 9 14M4.5 9.5H14a5.25 5.25 0 0 1 0 10.5H9", ""),
    /** Delete: a bin. */
    DELETE(
            "M4 6.5h16M9 6.5V5a1.5 1.5 0 0 1 1.5-1.5h3A1.5 1.5 0 0 1 15 5v1.5M6 6.5l.8 12a2 2 0 0 0 2 2h6.4a2 2 0 0 0 2-2l.8-12M10 11v5M14 11v5",
            ""),
    REFRESH("M20 12a8 8 0 0 1-14.3 5M4 12a8 8 0 0 1 14.3-5M18.5 3v4.2h-4.2M5.5 21v-4.2h4.2", ""),
    /** Format (pretty-print) text. */
    PRETTY_PRINT("M4 5h13M8 10h12M8 15h9M4 20h10", ""),
    MINIFY("M3 12h6.5M6.5 8.5L10 12l-3.5 3.5M21 12h-6.5M17.5 8.5L14 12l3.5 3.5M12 4v16", ""),
    /** Wrap long lines. */
    WRAP("M4 5h16M4 11h12.5a3.75 3.75 0 0 1 0 7.5H12M14.5 15.5l-3 3 3 3M4 18.5h4", ""),
    SEARCH(Path.circle(10.5, 10.5, 6.5) + "M15.5 15.5L21 21", ""),
    /** A bookmark: a star. */
    STAR("", "M12 3.3L14.4 9.3L20.8 9.7L15.9 13.9L17.5 20.1L12 16.7L6.5 20.1L8.1 13.9L3.2 9.7L9.6 9.3z"),
    /** A change notification: a bell. */
    BELL("M4.5 17h15L18 14.5V10.5a6 6 0 0 0-12 0V14.5zM10 20.2a2.2 2.2 0 0 0 4 0", ""),
    FILTER("M4 6h16M7 12h10M10 18h4", ""),
    COPY(
            "M9.5 8h9A1.5 1.5 0 0 1 20 9.5v10a1.5 1.5 0 0 1-1.5 1.5h-9A1.5 1.5 0 0 1 8 19.5v-10A1.5 1.5 0 0 1 9.5 8zM16 4.5A1.5 1.5 0 0 0 14.5 3h-9A1.5 1.5 0 0 0 4 4.5v10A1.5 1.5 0 0 0 5 15.9",
            ""),
    TERMINAL(
            "M4.5 4h15A1.5 1.5 0 0 1 21 5.5v13a1.5 1.5 0 0 1-1.5 1.5h-15A1.5 1.5 0 0 1 3 18.5v-13A1.5 1.5 0 0 1 4.5 4zM7 9l3 3-3 3M12.5 15.5H17",
            ""),
    WARNING(
            "M10.7 4.3a1.5 1.5 0 0 1 2.6 0l7.8 13.7a1.5 1.5 0 0 1-1.3 2.2H4.2a1.5 1.5 0 0 1-1.3-2.2zM12 9.5v4",
            Path.circle(12, 16.8, 1.2)),
    ERROR("M8.3 3h7.4L21 8.3v7.4L15.7 21H8.3L3 15.7V8.3zM12 7.5v5", Path.circle(12, 16.2, 1.2)),
    INFO(Path.circle(12, 12, 9) + "M12 11.5v5", Path.circle(12, 7.8, 1.2)),
    CHECK("M4.5 12.5l5 5L19.5 7", ""),
    /** The theme switch: a circle, half light and half dark. */
    SYSTEM(Path.circle(12, 12, 9), "M12 4a8 8 0 0 1 0 16z"),
    /** Settings: sliders. */
    SETTINGS("M4 7h7M17 7h3M4 17h3M13 17h7" + Path.circle(14, 7, 2.5) + Path.circle(10, 17, 2.5), ""),
    CHEVRON_RIGHT("M9.5 5.5L16 12l-6.5 6.5", ""),
    CHEVRON_LEFT("M14.5 5.5L8 12l6.5 6.5", ""),
    CHEVRON_DOWN("M5.5 9.5L12 16l6.5-6.5", ""),
    CHEVRON_UP("M5.5 14.5L12 8l6.5 6.5", ""),
    HISTORY("M4.5 8.5a8.5 8.5 0 1 1-1 4M4 4v4.5h4.5M12 8v4.5l3 1.7", ""),
    /** Arrows that point outwards. */
    MAXIMIZE("M14 4h6v6M20 4l-6 6M10 20H4v-6M4 20l6-6", ""),
    /** Arrows that point inwards. */
    RESTORE_SIZE("M20 10h-6V4M14 10l6-6M4 14h6v6M10 14l-6 6", ""),
    CLOSE("M6 6l12 12M18 6L6 18", ""),
    MORE("", Path.circle(5, 12, 1.8) + Path.circle(12, 12, 1.8) + Path.circle(19, 12, 1.8)),
    /** Documentation or a tutorial: an open book. */
    BOOK("M12 6.5C10 5 7 4.5 3.5 5v13.5c3.5-.5 6.5 0 8.5 1.5 2-1.5 5-2 8.5-1.5V5C17 4.5 14 5 12 6.5zM12 6.5V20", ""),
    /** The start page. */
    HOME("M4 11l8-7 8 7v7.5A1.5 1.5 0 0 1 18.5 20h-13A1.5 1.5 0 0 1 4 18.5zM9.5 20v-6h5v6", "");

    /** Width and height of the grid that all path data is drawn on. */
    public static final double GRID_UNITS = 24;

    /** Stroke width, in grid units. */
    public static final double LINE_UNITS = 2;

    private final String lineData;
    private final String solidData;

    Icon(String lineData, String solidData) {
        this.lineData = lineData;
        this.solidData = solidData;
    }

    /** SVG path data of the stroked part. Either this or {@link #solidData()} may be empty, but not both. */
    public String lineData() {
        return lineData;
    }

    /** SVG path data of the filled part. Either this or {@link #lineData()} may be empty, but not both. */
    public String solidData() {
        return solidData;
    }

    /** Creates a node that shows this glyph, sized by CSS. */
    public IconView view() {
        return new IconView(this);
    }

    /** Builds SVG path fragments. */
    private static final class Path {
        private Path() {}

        static String circle(double x, double y, double radius) {
            return "M"
                    + (x - radius)
                    + " "
                    + y
                    + "a"
                    + radius
                    + " "
                    + radius
                    + " 0 1 0 "
                    + 2 * radius
                    + " 0"
                    + "a"
                    + radius
                    + " "
                    + radius
                    + " 0 1 0 "
                    + -2 * radius
                    + " 0z";
        }
    }
}
