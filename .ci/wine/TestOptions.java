import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;

/** Prints the JVM options that Maven gives a module's tests on Windows. Usage: {@code TestOptions PARENT_POM POM}. */
final class TestOptions {
    /** A later property replaces an earlier one. local-name() ignores Maven's namespace. */
    private static final String PROPERTIES = "/*/*[local-name() = 'properties']/*"
            + " | //*[local-name() = 'profile'][*[local-name() = 'id'] = 'windows']/*[local-name() = 'properties']/*";

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(.+?)}");

    public static void main(String[] args) throws XPathExpressionException {
        Map<String, String> properties = new HashMap<>(Map.of("surefire.forkNumber", "1"));
        for (String pom : args) {
            XPathNodes nodes = XPathFactory.newInstance()
                    .newXPath()
                    .evaluateExpression(PROPERTIES, new InputSource(pom), XPathNodes.class);
            for (Node property : nodes) {
                properties.put(property.getNodeName(), property.getTextContent());
            }
        }
        System.out.println(expand("${test.commonArgs} ${test.argLine}", properties));
    }

    private static String expand(String text, Map<String, String> properties) {
        return REFERENCE.matcher(text).replaceAll(reference -> {
            String value = Objects.requireNonNull(properties.get(reference.group(1)), reference.group());
            return Matcher.quoteReplacement(expand(value, properties));
        });
    }
}
