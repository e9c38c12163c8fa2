package io.e3fx.client.v3.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.RawRequest;
import io.e3fx.json.JsonObject;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MessageJson;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.WatchRequest;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A JSON gateway request translated to a gRPC call. Immutable.
 *
 * @param path the gateway path
 * @param isRead whether the call may be retried even if it might have been executed
 * @param payload the message parsed from the JSON body
 */
public record GatewayCall(String path, MethodDescriptor method, boolean isRead, Message payload) {

    private static final String ROOT = "/v3/";
    private static final int OK = 200;

    /** Translates a request; absent if the path names no method or the JSON is not a valid request for it. */
    public static Optional<GatewayCall> of(RawRequest request) {
        Optional<MethodDescriptor> method = method(request.path());
        if (method.isEmpty()) {
            return Optional.empty();
        }
        try {
            JsonObject json = JsonObject.parse(request.bodyText().orElse("{}"));
            return Optional.of(new GatewayCall(
                    request.path(),
                    method.get(),
                    request.isRead(),
                    message(method.get().getInputType(), json)));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /**
     * Maps a gateway path to its gRPC method: for example, {@code lease/grant} to Lease.LeaseGrant, and {@code
     * cluster/member/list} to Cluster.MemberList.
     */
    private static Optional<MethodDescriptor> method(String path) {
        String name = path.startsWith(ROOT) ? path.substring(ROOT.length()) : "";
        String service = name.contains("/") ? name.substring(0, name.indexOf('/')) : name;
        String all = name.replace("/", "");
        return Stream.of(
                        RangeRequest.getDescriptor(),
                        WatchRequest.getDescriptor(),
                        LeaseGrantRequest.getDescriptor(),
                        MemberListRequest.getDescriptor(),
                        StatusRequest.getDescriptor(),
                        AuthenticateRequest.getDescriptor())
                .flatMap(type -> type.getFile().getServices().stream())
                .filter(one -> one.getName().equalsIgnoreCase(service))
                .flatMap(one -> one.getMethods().stream())
                .filter(one -> {
                    String lower = one.getName().toLowerCase(Locale.ROOT);
                    return lower.equals(all) || (service + lower).equals(all);
                })
                .findFirst();
    }

    private static Message message(Descriptor type, JsonObject json) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        for (Map.Entry<String, Object> entry : json.fields().entrySet()) {
            String name = entry.getKey();
            for (FieldDescriptor field : type.getFields()) {
                if (!field.getName().equals(name) && !field.getJsonName().equals(name)) {
                    continue;
                }
                if (field.isRepeated()) {
                    for (Object value : json.list(name, Object.class)) {
                        message.addRepeatedField(field, value(field, value));
                    }
                } else {
                    message.setField(field, value(field, entry.getValue()));
                }
            }
        }
        return message.build();
    }

    private static Object value(FieldDescriptor field, Object value) {
        String text = value.toString();
        return switch (field.getJavaType()) {
            case MESSAGE -> message(field.getMessageType(), value instanceof JsonObject part ? part : JsonObject.EMPTY);
            case BYTE_STRING -> ByteString.copyFrom(Base64.getDecoder().decode(text));
            case LONG -> text.startsWith("-") ? Long.parseLong(text) : Long.parseUnsignedLong(text);
            case INT -> Integer.parseInt(text);
            case BOOLEAN -> Boolean.parseBoolean(text);
            case ENUM ->
                value instanceof Number number
                        ? field.getEnumType().findValueByNumberCreatingIfUnknown(number.intValue())
                        : Optional.ofNullable(field.getEnumType().findValueByName(text))
                                .orElseThrow(() -> new IllegalArgumentException(text));
            case STRING, FLOAT, DOUBLE -> text;
        };
    }

    /** Sends the request. For a server-streaming method, returns the first response and closes the stream. */
    public RawReply send(V3Calls calls) throws EtcdException, InterruptedException {
        V3Method<DynamicMessage> rpc = new V3Method<>(
                "/" + method.getService().getFullName() + "/" + method.getName(),
                path,
                isRead,
                DynamicMessage.getDefaultInstance(method.getOutputType()).getParserForType(),
                GatewayCall::header);
        return reply(calls, rpc);
    }

    private RawReply reply(V3Calls calls, V3Method<DynamicMessage> rpc) throws EtcdException, InterruptedException {
        Reply<DynamicMessage> reply;
        if (method.isServerStreaming()) {
            V3Calls.Opened<DynamicMessage> opened = calls.open(rpc, List.of(payload));
            opened.response().close();
            reply = opened.first();
        } else {
            reply = calls.call(rpc, payload);
        }
        return new RawReply(reply.endpoint(), OK, Map.of(), MessageJson.text(reply.value()));
    }

    private static ResponseHeader header(DynamicMessage response) {
        FieldDescriptor header = response.getDescriptorForType().findFieldByName("header");
        try {
            return ResponseHeader.parseFrom(((Message) response.getField(header)).toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("cannot parse a response header that was already parsed", e);
        }
    }
}
