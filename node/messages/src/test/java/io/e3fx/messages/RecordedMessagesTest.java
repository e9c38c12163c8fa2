package io.e3fx.messages;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Compares our encoding byte for byte with gRPC requests and responses recorded from etcd 3.4.23. */
class RecordedMessagesTest {
    private static final ResponseHeader HEADER = ResponseHeader.newBuilder()
            .setClusterId(0xfe278a128202922eL)
            .setMemberId(0x9f3ea46af461af15L)
            .setRaftTerm(2)
            .build();

    @Test
    void encodesTransactionLikeEtcd() throws Exception {
        ByteString key = ByteString.copyFromUtf8("a");
        assertIsWrittenAs(
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setTarget(Compare.CompareTarget.MOD)
                                .setKey(key)
                                .setModRevision(3))
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestPut(PutRequest.newBuilder()
                                        .setKey(key)
                                        .setValue(ByteString.copyFromUtf8("3"))
                                        .setPrevKv(true)))
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                        .build(),
                "0a0710021a01613003120a12080a0161120133200112050a030a0161");
        KeyValue before = keyValue(3, 2, "2");
        assertIsWrittenAs(
                TxnResponse.newBuilder()
                        .setHeader(HEADER.toBuilder().setRevision(4))
                        .setSucceeded(true)
                        .addResponses(ResponseOp.newBuilder()
                                .setResponsePut(PutResponse.newBuilder()
                                        .setHeader(revision(4))
                                        .setPrevKv(before)))
                        .addResponses(ResponseOp.newBuilder()
                                .setResponseRange(RangeResponse.newBuilder()
                                        .setHeader(revision(4))
                                        .addKvs(keyValue(4, 3, "3"))
                                        .setCount(1)))
                        .build(),
                "0a1a08aea48a90a8c2e293fe011095de86a3af8da99f9f011804200210011a1412120a02180412"
                        + "0c0a01611002180320022a01321a160a140a021804120c0a01611002180420032a01332001");
    }

    @Test
    void encodesMemberListLikeEtcd() throws Exception {
        assertIsWrittenAs(
                MemberListResponse.newBuilder()
                        .setHeader(HEADER)
                        .addMembers(Member.newBuilder()
                                .setID(HEADER.getMemberId())
                                .setName("default")
                                .addPeerURLs("http://127.0.0.1:33792")
                                .addClientURLs("http://127.0.0.1:33791"))
                        .build(),
                "0a1808aea48a90a8c2e293fe011095de86a3af8da99f9f01200212440895de86a3af8da99f9f0112"
                        + "0764656661756c741a16687474703a2f2f3132372e302e302e313a33333739322216687474703a2f2f"
                        + "3132372e302e302e313a3333373931");
    }

    @Test
    void encodesStatusLikeEtcd() throws Exception {
        assertIsWrittenAs(
                StatusResponse.newBuilder()
                        .setHeader(HEADER.toBuilder().setRevision(4))
                        .setVersion("3.4.23")
                        .setDbSize(24576)
                        .setLeader(HEADER.getMemberId())
                        .setRaftIndex(8)
                        .setRaftTerm(2)
                        .setRaftAppliedIndex(8)
                        .setDbSizeInUse(20480)
                        .build(),
                "0a1a08aea48a90a8c2e293fe011095de86a3af8da99f9f01180420021206332e342e32331880c001"
                        + "2095de86a3af8da99f9f012808300238084880a001");
    }

    private static ResponseHeader revision(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    private static KeyValue keyValue(long modRevision, long version, String value) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setCreateRevision(2)
                .setModRevision(modRevision)
                .setVersion(version)
                .setValue(ByteString.copyFromUtf8(value))
                .build();
    }

    private static void assertIsWrittenAs(Message message, String hex) throws Exception {
        byte[] bytes = HexFormat.of().parseHex(hex);
        assertThat(message.getParserForType().parseFrom(bytes)).isEqualTo(message);
        assertThat(message.toByteArray()).isEqualTo(bytes);
    }
}
