package io.mpreg.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

    @ParameterizedTest
    @CsvSource({"shop.Audit, RUNNING, 0", "shop.Audit, WAITING, 1", "desk.Audit, RUNNING, 1"})
    void otherConsumersDoNotHideABeanThatIsMissing(String bean, String state, int exit)
            throws IOException {
        Path war = home.resolve("shop.war");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(war))) {
            zip.putNextEntry(new ZipEntry("WEB-INF/ejb-jar.xml"));
            zip.write(
"""
<ejb-jar><enterprise-beans><message-driven>
  <ejb-name>Audit</ejb-name><ejb-class>shop.Audit</ejb-class>
  <messaging-type>jakarta.jms.MessageListener</messaging-type>
</message-driven></enterprise-beans></ejb-jar>
"""
                            .getBytes(StandardCharsets.UTF_8));
        }
        replies.add("{'items':[{'queue':'orders','consumers':1,'sent':1}]}");
        replies.add(
                "{'items':[{'receiver':'%s.onMessage(Message)','state':'%s'}]}"
                        .formatted(bean, state));

        Result result =
                run(
                        "jms",
                        "check",
                        war.toString(),
                        "--server=liberty",
                        "--queue=jms/orders",
                        "--listen=Audit=jms/orders");

        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
    }
}
