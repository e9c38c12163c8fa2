package io.e3fx.app.exchange;

import io.e3fx.app.exchange.DifferenceSurvey.Result;
import io.e3fx.app.exchange.DifferenceSurvey.Scope;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import javafx.scene.Node;

/** What keys are compared with, as a part of a dialog. Confined to the FX thread. */
interface ComparisonSide {

    /** Asks which it is; the first has the focus. */
    List<Node> fields();

    /** Does this whenever something else is asked for. */
    void onChange(Runnable action);

    /**
     * What finds the differences; absent while it is not said what this is.
     *
     * @param directory here, as typed
     */
    Optional<Callable<Result>> reading(DifferenceSurvey survey, String directory, Scope scope);

    /** What taking it over into this directory is about. */
    String subject(String directory);

    /** Whether the keys are given, so that the dialog asks for nothing and shows the differences at once. */
    default boolean isFixed() {
        return false;
    }

    /** The name of its texts. */
    String name();
}
