package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.text.MessageFormat;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Properties;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextsTest {

    private static final List<String> BUNDLES = List.of(
            "app/messages", "launcher/health/findings", "launcher/transfer/transfer", "launcher/recovery/recovery");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\d+");

    @Test
    void durationsInChineseSentencesHaveChineseUnits() {
        Texts chinese = new Texts(ResourceBundle.getBundle("io.e3fx.app.messages", Locale.forLanguageTag("zh-Hans")));

        assertThat(chinese.get("storage.age", chinese.duration(Duration.ofSeconds(95))))
                .isEqualTo("扫描于 1 分钟 35 秒前。");
    }

    @ParameterizedTest
    @ValueSource(strings = {"app/messages.properties", "app/messages_zh_Hans.properties"})
    void noTextNamesAShortcut(String bundle) throws IOException {
        Pattern shortcut = Pattern.compile("\\b(Ctrl|Cmd|Alt|Shift)\\b|\\bF\\d+\\b|[(（](Esc|Enter)");

        assertThat(read(bundle).values())
                .noneMatch(text -> shortcut.matcher((String) text).find());
    }

    @Test
    void chineseSetsOffOnlyLatinNamesAndPaths() {
        Texts chinese = new Texts(ResourceBundle.getBundle("io.e3fx.app.messages", Locale.forLanguageTag("zh-Hans")));

        assertThat(chinese.get("keyspace.count.OUTDATED", 3, "生产")).isEqualTo("生产中约有 3 个键");
        assertThat(chinese.get("keyspace.count.OUTDATED", 3, "v2")).isEqualTo("v2 中约有 3 个键");
        assertThat(chinese.get("tree.only", "生产 1")).isEqualTo("仅显示生产 1");
        assertThat(chinese.get("count.in", "3 个键", "/配置")).isEqualTo("/配置 中有 3 个键");
    }

    @Test
    void sharedTextWithoutArgumentsReadsAsInTheCommand() {
        Texts english = new Texts(ResourceBundle.getBundle("io.e3fx.app.messages", Locale.ROOT));

        assertThat(english.get("objects.next.definitions")).contains("file's");
        assertThat(english.get("recovery.start.EMPTY_STORE")).contains("cluster's");
    }

    @Test
    void formatsNumbersAlikeInsideAndOutsideMessages() {
        assertThat(Texts.load().get("members.etcdIndex", 5029))
                .isEqualTo(Texts.load().get("members.etcdIndex", Texts.number(5029)));
    }

    @Test
    void variantOverridesOnlyTextsItDefines() {
        Texts variant = Texts.load().variant("v3");

        assertThat(variant.get("members.etcdIndex", 5)).isEqualTo("Revision 5");
        assertThat(variant.get("status.live")).isEqualTo(Texts.load().get("status.live"));
    }

    @Test
    void localAdviceNamesNoFlagOfEtcdAndNoNetwork() throws IOException {
        Texts local = Texts.load().variant("local");

        assertThat(read("launcher/health/findings.properties").stringPropertyNames())
                .filteredOn(name -> name.contains(".remedy"))
                .allSatisfy(name -> assertThat(local.get(name).replaceAll("e3fx up NAME --\\S+", ""))
                        .as(name)
                        .doesNotContain("--", "network", "connection settings", "add it again"));
    }

    @Test
    void adviceForOtherClustersNamesNoInjectedFault() throws IOException {
        assertThat(read("launcher/health/findings.properties").stringPropertyNames())
                // Only a local member has a known cause.
                .filteredOn(name -> !name.endsWith(".local") && !name.startsWith("health.impaired."))
                .allSatisfy(name -> assertThat(Texts.load().get(name)).as(name).doesNotContain("injected"));
    }

    @ParameterizedTest
    @FieldSource("BUNDLES")
    void chineseBundleHasSameKeysAndPlaceholders(String bundle) throws IOException {
        Properties english = read(bundle + ".properties");
        Properties chinese = read(bundle + "_zh_Hans.properties");

        assertThat(chinese.stringPropertyNames()).isEqualTo(english.stringPropertyNames());
        assertThat(english.stringPropertyNames()).allSatisfy(name -> {
            String text = english.getProperty(name);
            String translated = chinese.getProperty(name);
            assertThat(placeholders(translated)).isEqualTo(placeholders(text));
            assertThat(translated.isBlank()).isEqualTo(text.isBlank());
            if (!placeholders(text).isEmpty()) {
                assertThat(new MessageFormat(translated).getFormatsByArgumentIndex())
                        .hasSameSizeAs(new MessageFormat(text).getFormatsByArgumentIndex());
            }
        });
    }

    /**
     * Undo is 撤销, stopped 已停止, down 宕机, quorum 法定人数, lag 落后, and watcher 监听者. Revoke is 回收 for a lease, 收回 for a
     * permission, and 吊销 only for a host key.
     */
    @ParameterizedTest
    @FieldSource("BUNDLES")
    void chineseHasOneTermPerConcept(String bundle) throws IOException {
        Properties english = read(bundle + ".properties");
        Properties chinese = read(bundle + "_zh_Hans.properties");
        assertThat(chinese.stringPropertyNames()).allSatisfy(name -> {
            String text = english.getProperty(name).toLowerCase(Locale.ROOT);
            String translated = chinese.getProperty(name);
            assertThat(translated).doesNotContain("法定多数", "仲裁", "滞后", "监听方", "监听器", "公布", "精简");
            if (text.contains("revok") && !name.startsWith("ssh.")) {
                assertThat(translated).containsAnyOf("回收", "收回").doesNotContain("吊销");
            }
            if (translated.contains("撤销")) {
                assertThat(text).containsAnyOf("undo", "undid");
            }
            if (text.matches("(?s).*\\bdown\\b.*") && !text.contains("stop")) {
                assertThat(translated).doesNotContain("已停止");
            }
        });
    }

    private static Set<String> placeholders(String text) {
        return PLACEHOLDER.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private static Properties read(String name) throws IOException {
        try (Reader in = new InputStreamReader(
                Objects.requireNonNull(Texts.class.getResourceAsStream("/io/e3fx/" + name)), StandardCharsets.UTF_8)) {
            Properties texts = new Properties();
            texts.load(in);
            return texts;
        }
    }
}
