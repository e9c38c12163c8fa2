package io.e3fx.node.api.http.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.messages.JsonReader;
import io.e3fx.messages.MemberRemoveRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.WatchCreateRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the reader accepts the same inputs, and gives the same error messages, as etcd 3.5.30. */
class JsonReaderTest {
    @Test
    void acceptsAlternativeFormsOfNamesNumbersAndBytes() throws Exception {
        RangeRequest expected = RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[] {-1, -17}))
                .setLimit(100)
                .setSortTarget(RangeRequest.SortTarget.MOD)
                .setKeysOnly(true)
                .build();
        for (String text : new String[] {
            "{\"key\":\"/+8=\",\"limit\":100,\"sort_target\":\"MOD\",\"keys_only\":true}",
            "{\"key\":\"_-8\",\"limit\":\"1e2\",\"sortTarget\":3,\"keysOnly\":true,\"revision\":null}",
            "{\"key\":\"_-8=\",\"limit\":100.0,\"sort_target\":3.0,\"keys_only\":true,\"x\":{\"key\":[5]}}",
        }) {
            assertThat(read(RangeRequest.newBuilder(), text)).isEqualTo(expected);
        }
    }

    @Test
    void ignoresUnknownEnumName() throws Exception {
        assertThat(read(RangeRequest.newBuilder(), "{\"sort_order\":\"UPWARDS\"}"))
                .isEqualTo(RangeRequest.getDefaultInstance());
        assertThat(read(WatchCreateRequest.newBuilder(), "{\"filters\":[\"NOTHING\",\"NOPUT\"]}"))
                .isEqualTo(WatchCreateRequest.newBuilder()
                        .addFilters(WatchCreateRequest.FilterType.NOPUT)
                        .build());
    }

    @Test
    void idsAreUnsigned() throws Exception {
        Message largest = read(MemberRemoveRequest.newBuilder(), "{\"ID\":\"18446744073709551615\"}");
        assertThat(largest).isEqualTo(MemberRemoveRequest.newBuilder().setID(-1).build());
        for (String id : new String[] {"18446744073709551616", "-1"}) {
            assertRejected(
                    MemberRemoveRequest.newBuilder(),
                    "{\"ID\":" + id + "}",
                    "(line 1:7): invalid value for uint64 field ID: " + id);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "[]                       | syntax error (line 1:1): unexpected token [",
                "null                     | syntax error (line 1:1): unexpected token null",
                "\"a\"                    | syntax error (line 1:1): unexpected token \"a\"",
                "{\"key\":5}              | (line 1:8): invalid value for bytes field key: 5",
                "{\"key\":[\"YQ==\"]}     | (line 1:8): invalid value for bytes field key: [",
                "{\"key\":\"YQ=\"}        | (line 1:8): invalid value for bytes field key: \"YQ=\"",
                "{\"limit\":1.5}          | (line 1:10): invalid value for int64 field limit: 1.5",
                "{\"limit\":\" 1\"}       | (line 1:10): invalid value for int64 field limit: \" 1\"",
                "{\"limit\":1e999999999}  | (line 1:10): invalid value for int64 field limit: 1e999999999",
                "{\"limit\":1e-999999999} | (line 1:10): invalid value for int64 field limit: 1e-999999999",
                "{\"limit\":1e-499999999} | (line 1:10): invalid value for int64 field limit: 1e-499999999",
                "{\"keys_only\":\"true\"} | (line 1:14): invalid value for bool field keysOnly: \"true\"",
                "{\"key\":\"\",\"key\":1} | (line 1:11): duplicate field \"key\"",
            })
    void rejectsWrongTypesWithGoMessages(String text, String problem) {
        assertRejected(RangeRequest.newBuilder(), text, problem);
    }

    @Test
    void reportsLineAndColumn() {
        assertRejected(
                RangeRequest.newBuilder(),
                "{\n\"\u00e4\":0, \"limit\":\"x\"}",
                "(line 2:16): invalid value for int64 field limit: \"x\"");
    }

    @Test
    void rejectsSecondFieldOfOneof() {
        assertRejected(
                TxnRequest.newBuilder(),
                "{\"success\":[{\"request_put\":{},\"request_range\":{}}]}",
                "(line 1:31): error parsing \"request_range\", oneof etcdserverpb.RequestOp.request is already set");
    }

    @ParameterizedTest
    @ValueSource(ints = {49, 50})
    void transactionNestingLimitMatchesGrpc(int levels) throws Exception {
        String deep = "{\"success\":[{\"request_txn\":".repeat(levels) + "{}" + "}]}".repeat(levels);
        if (levels < 50) {
            Message read = read(TxnRequest.newBuilder(), deep);
            assertThat(TxnRequest.parseFrom(read.toByteArray())).isEqualTo(read);
        } else {
            assertRejected(TxnRequest.newBuilder(), deep, "exceeded max recursion depth");
        }
    }

    private static Message read(Message.Builder message, String text) throws Exception {
        JsonReader.read(text.getBytes(UTF_8), message);
        return message.build();
    }

    private static void assertRejected(Message.Builder message, String text, String problem) {
        assertThatThrownBy(() -> read(message, text))
                .isInstanceOf(JsonReader.MismatchException.class)
                .hasMessage("proto: " + problem);
    }
}
