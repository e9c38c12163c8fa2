package io.e3fx.launcher.cli.etcdctl.v3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeResponse;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyOutputTest {

    @ParameterizedTest
    @CsvSource({"simple, 2000", "fields, 6006"})
    void printsManyKeysWithFewWrites(String format, int lines) throws V3CommandException {
        AtomicInteger writes = new AtomicInteger();
        ByteArrayOutputStream printed = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                writes.incrementAndGet();
                super.write(bytes, offset, length);
            }
        };
        PrintStream out = new PrintStream(printed, true, UTF_8);
        V3Output output = V3Output.of(new Console(InputStream.nullInputStream(), out, out), format);
        RangeResponse.Builder response = RangeResponse.newBuilder();
        for (int key = 0; key < 1000; key++) {
            response.addKvs(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8("/key" + key)));
        }

        new KeyOutput(output, false, false).range(response.build());

        assertThat(printed.toString(UTF_8)).hasLineCount(lines).contains("/key999");
        assertThat(writes).hasValueLessThan(20);
    }
}
