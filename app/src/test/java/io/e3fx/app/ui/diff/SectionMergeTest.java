package io.e3fx.app.ui.diff;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.diff.MergeText.Resolution;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Merges texts whose sections have equal lines. Each letter names a section; in upper case, its first field is changed. */
class SectionMergeTest {

    enum Form {
        TOML("[%s]\n", "%s = %d\n", ""),
        INI("[%s]\r\n", "%s=%d\r\n", "\r\n"),
        INVALID_YAML("%s:\n  服务:\n", "    %s: %d\n", ""),
        BRACES("upstream %s {\n", "\t%s %d;\n", "}\n"),
        TOML_ARRAY("[[server]]\nname = '%s'\n", "%s = %d\n", "\n"),
        TOML_SUBTABLE("[[server]]\nname = '%s'\n[server.limits]\n", "%s = %d\n", ""),
        TOML_INDENTED("  [[server]]\n  name = '%s'\n", "  %s = %d\n", "\n"),
        NAME_LAST("server {\n", "\t%s %d;\n", "\tname %s;\n}\n"),
        XML("<server>\n  <name>%s</name>\n", "  <%s value='%d'/>\n", "</server>\n"),
        DOCUMENTS("---\nmetadata:\n  name: %s\nspec:\n", "  %s: %d\n", ""),
        FLAT_DOCUMENTS("---\nname: %s\n", "%s: %d\n", "");

        private final String heading;
        private final String field;
        private final String end;

        Form(String heading, String field, String end) {
            this.heading = heading;
            this.field = field;
            this.end = end;
        }

        String section(char name, String lastFields) {
            return heading.formatted(Character.toLowerCase(name))
                    + field.formatted("timeout", Character.isUpperCase(name) ? 9 : 5)
                    + field.formatted("weight", 1)
                    + lastFields
                    + end.formatted(Character.toLowerCase(name));
        }

        String retries(int count) {
            return field.formatted("retries", count);
        }

        String text(int version, String names, char edited, String lastFields) {
            StringBuilder text = new StringBuilder("version: " + version + "\nname: @project.name@\n");
            for (char name : names.toCharArray()) {
                text.append(section(name, Character.toLowerCase(name) == edited ? lastFields : retries(3)));
            }
            return text.toString();
        }

        String text(int version, String names) {
            return text(version, names, ' ', "");
        }
    }

    @ParameterizedTest
    @EnumSource
    void editStaysInItsSectionOrConflicts(Form form) {
        String base = form.text(1, "abc");
        for (String names : List.of(
                "ab", "ac", "bc", "a", "c", "nabc", "anbc", "abnc", "abcn", "abCn", "abcN", "Anbc", "cab", "bca", "acb",
                "bac", "cba", "bcn", "nab", "Nabc", "nAbc", "aBnc", "anBc", "Ac", "aC", "Bc")) {
            for (char edited : "abc".toCharArray()) {
                for (String fields : List.of(form.retries(0), form.retries(3) + form.retries(4), "")) {
                    String mine = form.text(1, "abc", edited, fields);
                    String theirs = form.text(2, names);

                    assertThat(List.of(merge(base, mine, theirs), merge(base, theirs, mine)))
                            .filteredOn(merged -> merged.ranges().isEmpty())
                            .map(MergeText::text)
                            .as("%s among %s", edited, names)
                            .isSubsetOf(form.text(2, names, edited, fields));
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TOML", "INI", "INVALID_YAML", "BRACES"})
    void conflictCoversOnlyTheAmbiguousLines(Form form) {
        MergeText merged = merge(form.text(1, "abc"), form.text(1, "Abc", 'c', form.retries(0)), form.text(2, "abcn"));

        assertThat(merged.resolveRemaining(Resolution.MINE).text())
                .isEqualTo(form.text(2, "Abc", 'c', form.retries(0)));
        assertThat(merged.resolveRemaining(Resolution.THEIRS).text()).isEqualTo(form.text(2, "Abcn"));
    }

    @ParameterizedTest
    @EnumSource
    void editsOfDifferentSectionsMerge(Form form) {
        MergeText merged = merge(form.text(1, "abc"), form.text(1, "Abc"), form.text(2, "abC"));

        assertThat(merged.text()).isEqualTo(form.text(2, "AbC"));
    }

    @ParameterizedTest
    @EnumSource
    void editMergesWithRearrangementOfOtherSections(Form form) {
        for (String others : List.of("bcn", "bnc", "Bcn", "b", "cb")) {
            MergeText merged = merge(form.text(1, "abc"), form.text(1, "Abc"), form.text(1, "a" + others));

            assertThat(merged.text()).isEqualTo(form.text(1, "A" + others));
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NAME_LAST")
    void editFollowsRenamedSection(Form form) {
        MergeText merged = merge(form.text(1, "abc"), form.text(1, "abc", 'b', form.retries(0)), form.text(2, "anc"));

        assertThat(merged.text()).isEqualTo(form.text(2, "anc", 'n', form.retries(0)));
    }

    private static MergeText merge(String base, String mine, String theirs) {
        return MergeText.of(Merge.of(base, mine, theirs));
    }
}
