package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingQueryTest {

    /** In a value, {@code ~} is a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            spring.redis.host    | a.yaml       | spring:~  redis:~    host: a               | spring.redis.host
            redis.host           | a            | spring:~  redis:~    host: a               | spring.redis.host
            REDIS.Host           | a            | {"spring":{"redis":{"host":"a"}}}          | spring.redis.host
            spring.redis.host    | a.yaml       | spring.redis:~  host: a                    | ["spring.redis"].host
            spring.redis.host    | a.toml       | [spring.redis]~host = "a"                  | spring.redis.host
            redis.host           | a.ini        | [redis]~host = a                           | redis.host
            spring.redis.host    | a.yaml       | spring:~  redis: {}~  mail:~    host: a    |
            redis.host           | a            | {"myredis":{"host":"a"}}                   |
            redis.host           | a.yaml       | redis:~  a: 1~b:~  redis:~    host: a      | b.redis.host
            redis.host           | a.yaml       | redis:~# note~- a: 1~~  host: a            | redis[0].host
            redis.host           | a.yaml       | redis:~  a: "b~c"~  host: a                | redis.host
            redis.host           | a.yaml       | redis:~  {a: b,~host: a}                   | redis.host
            redis.host           | a.yaml       | a: 1~---~redis:~  host: a                  | [1].redis.host
            nodes.host           | a            | {"nodes":[{"host":"a"},{"host":"b"}]}      | nodes[0].host nodes[1].host
            methods[1]           | a            | {"methods":["GET","PUT"]}                  | methods[1]
            upstream_id = 7      | a            | {"upstream_id":7}                          | upstream_id
            upstream_id=7        | a            | {"a":{"upstream_id":"7"}}                  | a.upstream_id
            "upstream_id":"7"    | a            | {"upstream_id":7}                          | upstream_id
            "upstream_id": 7,    | a            | {"upstream_id":"7"}                        | upstream_id
            upstream_id: '7'     | a.env        | upstream_id="7"                            | upstream_id
            upstream_id == 7     | a.properties | upstream_id 7                              | upstream_id
            upstream_id = 7      | a            | {"upstream_id":17,"id":7}                  |
            upstream_id = 7      | a            | {"upstream_id":7.5}                        |
            upstream_id = 7      | a            | {"old_upstream_id":7}                      |
            upstream_id = 7      | a            | [{"upstream_id":1},{"upstream_id":7}]      | [1].upstream_id
            upstream_id = 7      | a            | {"upstream_id":7                           |
            upstream_id =        | a            | {"upstream_id":17}                         | upstream_id
            id = 7               | a.yaml       | id: &first 7~b: 1                          | id
            id = 7               | a.yaml       | id: # the first~  7                        | id
            id = 7               | a            | {"\\u0069d":7}                             | id
            id = 7               | a            | [db]~id = "7" # the first                  | db.id
            id = 7               | a.properties | id = 7 # the first                         |
            id = "7"             | a.properties | id="7"                                     | id
            id = 78              | a.properties | id=7\\~  8                                 | id
            id = -7              | a            | {"id":-7}                                  | id
            id = ""              | a            | {"id":""}                                  | id
            methods = PUT        | a.yaml       | methods:~- GET~- PUT                       | methods[1]
            methods[1] = PUT     | a.properties | methods[0]=GET~methods[1]=PUT              | methods[1]
            url = http://a/b     | a            | {"url":"http:\\/\\/a\\/b"}                 | url
            url = http://a       | a.properties | url=http\\://a                             | url
            note = a b           | a.yaml       | note: a~  b                                | note
            note = it's          | a.yaml       | note: 'it''s'                              | note
            "10.0.0.1:80": 1     | a            | {"nodes":{"10.0.0.1:80":1}}                | nodes["10.0.0.1:80"]
            nodes["a:80"] = 1    | a            | {"nodes":{"a:80":1}}                       | nodes["a:80"]
            城市 = 北京          | a.properties | 城市=\\u5317\\u4eac                        | 城市
            """)
    void findsSettings(String query, String name, String value, String paths) {
        List<Setting> found = SettingQuery.parse(query, true).orElseThrow().find(name, value.replace('~', '\n'));

        assertThat(found).map(FieldPath::of).containsExactly(paths == null ? new String[0] : paths.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "host", "\"host\"", "two words", "a.b c", "= 7", "a..b", "[1]"})
    void otherTextIsNoQuery(String text) {
        assertThat(SettingQuery.parse(text, true)).isEmpty();
    }

    @Test
    void matchesTheCaseOfNameAndValueOnRequest() {
        SettingQuery query = SettingQuery.parse("mode = Fast", false).orElseThrow();

        assertThat(query.find("", "[{\"mode\":\"fast\"},{\"Mode\":\"Fast\"},{\"mode\":\"Fast\"}]"))
                .map(FieldPath::of)
                .containsExactly("[2].mode");
    }
}
