package io.e3fx.app.keys.drafts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DraftJsonTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'version':2,'key':'/a','separator':'/','own':false,'base':'<\\u00E4>','modifiedIndex':7,'createdIndex':3,'text':'\\n'}",
                "{'version':2,'keyBase64':'/w==','separator':':','own':false,'baseBase64':'/g==','modifiedIndex':5000000000,"
                        + "'createdIndex':3,'expiration':'2030-01-02T03:04:05Z','lease':-9,'text':''}",
                "{'version':4,'connection':'shop','addresses':['db:2379'],'mergesByField':false,'key':'/a','separator':'/',"
                        + "'own':false,'baseBase64':'k4w=','modifiedIndex':7,'createdIndex':3,'textBase64':'k4w/'}",
                "{'version':5,'connection':'shop','addresses':['db:2379'],'mergesByField':false,'charset':'Shift_JIS',"
                        + "'lacksCharacter':true,'key':'/a','separator':'/','own':false,'baseBase64':'k4w=',"
                        + "'modifiedIndex':7,'createdIndex':3,'text':'\\u6771\\u00E9'}"
            })
    void storedFormatIsStable(String stored) throws Exception {
        String text = stored.replace('\'', '"');
        assertThat(DraftJson.render(DraftJson.parse(text))).isEqualTo(text);
    }
}
