package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoveCheckTest extends ScriptedNode {
    @ParameterizedTest
    @CsvSource({"0, 0, 1", "3, 0, 4", "3, 1, 0"})
    void consumersAloneProveNoMove(int orders, int invoices, int exit) throws IOException {
        Path war = home.resolve("shop.war");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(war))) {
            zip.putNextEntry(new ZipEntry("index.html"));
        }
        replies.add(
                "{'items':[{'queue':'orders','consumers':1,'sent':%d},{'queue':'invoices','consumers':1,'sent':%d}]}"
                        .formatted(orders, invoices));

        replies.add("{'receivers':[{'id':'invoices'}]}");

        Result result =
                run(
                        "jms",
                        "check",
                        war.toString(),
                        "--server=liberty",
                        "--queue=jms/orders",
                        "--topic=jms/news");

        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
    }
}
