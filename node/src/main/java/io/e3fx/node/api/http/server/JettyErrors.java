package io.e3fx.node.api.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.node.api.http.ContentType;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/** Formats Jetty's own error responses as short plain text (recorded cases no-host, bad-request-line). */
final class JettyErrors implements Request.Handler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        int status = response.getStatus();
        String text = status + " " + HttpStatus.getMessage(status);
        if ("No Host".equals(request.getAttribute(ErrorHandler.ERROR_MESSAGE))) {
            text += ": missing required Host header";
        }
        response.getHeaders().put(ContentType.TEXT.field());
        response.write(true, ByteBuffer.wrap(text.getBytes(UTF_8)), callback);
        return true;
    }
}
