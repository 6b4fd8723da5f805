package io.mpreg.cli.jms;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.cli.jms.Samples.Base;
import io.mpreg.cli.jms.Samples.Billing;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Archives, descriptors and options that {@code jms configure} must take or refuse. */
class JmsConfigureInputTest extends Archives {
    private void assertRefused(Run run, String... words) {
        assertThat(run.err()).startsWith("MPREG-1400").contains(words);
        assertThat(run.exit()).isEqualTo(2);
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void aDamagedArchiveIsNamed() throws IOException {
        byte[] whole = war(Base.class).bytes();
        byte[] cut = Arrays.copyOf(whole, whole.length / 2);
        assertRefused(configure("shop.war", cut, "liberty"), "shop.war is damaged");
        assertRefused(
                liberty(war().with("WEB-INF/lib/a.jar", cut)),
                "shop.war/WEB-INF/lib/a.jar is damaged");
        whole[150] ^= 1;
        assertRefused(configure("shop.war", whole, "liberty"), "Base.class is damaged");
        assertRefused(configure("shop.zip", whole, "liberty"), "must be a .war");
    }

    @Test
    void aFileThatUnpacksToTooMuchIsRefused() throws IOException {
        assertRefused(
                liberty(war().with("WEB-INF/web.xml", new byte[17 << 20])), "web.xml is too large");
    }

    @Test
    void aClassOfAnyVersionIsReadAndADamagedOneNamed() throws IOException {
        byte[] bean;
        try (InputStream in = Billing.class.getResourceAsStream("Samples$Billing.class")) {
            bean = in.readAllBytes();
        }
        assertRefused(
                liberty(war().with("WEB-INF/classes/A.class", Arrays.copyOf(bean, 200))),
                "A.class is no valid class");
        bean[7] = 120;
        Packed war =
                war(Base.class)
                        .with("WEB-INF/classes/A.class", bean)
                        .with("WEB-INF/classes/._A.class", "of macOS");
        assertThat(liberty(war).file()).contains("shop/Billing");
    }

    @Test
    void aDescriptorMayHaveAnyEncodingAndADtdThatIsNotRead() throws IOException {
        String bindings = "<!DOCTYPE jboss-web SYSTEM 'missing.dtd'>\r\n<jboss-web/>";
        Packed war =
                war(Base.class, Billing.class)
                        .with("WEB-INF/jboss-web.xml", bindings)
                        .with(
                                "WEB-INF/web.xml",
                                webXml("<!-- a -->\r\n<module-name> café </module-name>")
                                        .getBytes(UTF_16));
        assertThat(liberty(war).file()).contains("id=\"café/Billing\"");
    }

    @Test
    void anAmendedDescriptorKeepsItsComments() throws IOException {
        liberty(redirected("<!-- Licence -->\r", "<!-- inner -->\r"));

        assertThat(copied("shop.war", "WEB-INF/web.xml"))
                .contains("<!-- Licence --><web-app", "<!-- inner -->", "<lookup-name>jms/a<");
    }

    @Test
    void anAmendedDescriptorThatIsNoXmlLeavesNoFile() throws IOException {
        Run run = liberty(redirected("<?xml version='1.1'?>", "<description>&#1;</description>"));

        assertThat(run.err()).contains("nothing was changed", "WEB-INF/web.xml");
        assertThat(folder.resolve("out")).isEmptyDirectory();
    }

    /** Returns an application whose web.xml must be amended for Liberty. */
    private static Packed redirected(String prolog, String content) throws IOException {
        return war().with(
                        "WEB-INF/web.xml",
                        prolog
                                + webXml(
                                        content
                                                + "<resource-env-ref><resource-env-ref-name>in</resource-env-ref-name>"
                                                + "<resource-env-ref-type>jakarta.jms.Queue</resource-env-ref-type>"
                                                + "<lookup-name>java:/jms/a</lookup-name></resource-env-ref>"));
    }

    @Test
    void anExternalEntityIsRefused() throws IOException {
        Path other = Files.writeString(folder.resolve("other.txt"), "private");
        String xml =
                "<!DOCTYPE web-app [<!ENTITY e SYSTEM '%s'>]>".formatted(other.toUri())
                        + webXml("<module-name>&e;</module-name>");
        assertRefused(liberty(war().with("WEB-INF/web.xml", xml)), "web.xml", "external entities");
    }

    @Test
    void brokenXmlIsRefusedWithItsLine() throws IOException {
        assertRefused(liberty(war().with("WEB-INF/web.xml", webXml("\n<a>"))), "web.xml, line 2");
        assertRefused(
                liberty(war().with("WEB-INF/web.xml", "<a>".repeat(5000))),
                "cannot be read as XML");
    }

    @Test
    void aMissingModuleIsNamed() throws IOException {
        Packed ear =
                new Packed()
                        .with(
                                "META-INF/application.xml",
                                "<application><module><ejb>a.jar</ejb></module></application>");
        assertRefused(
                configure("shop.ear", ear.bytes(), "wildfly"),
                "shop.ear/a.jar is named by application.xml");
    }

    @Test
    void referencesInACircleEnd() throws IOException {
        String reference =
                "<resource-env-ref><resource-env-ref-name>%s</resource-env-ref-name><resource-env-ref-type>jakarta.jms.Queue"
                        + "</resource-env-ref-type><lookup-name>java:comp/env/%s</lookup-name></resource-env-ref>";
        Run run =
                liberty(
                        war().with(
                                        "WEB-INF/web.xml",
                                        webXml(
                                                reference.formatted("a", "b")
                                                        + reference.formatted("b", "a"))));
        assertThat(run.err()).contains("nothing defines java:comp/env/a");
    }

    @ParameterizedTest
    @CsvSource({
        "--queue =a, needs JNDI or JNDI=NAME",
        "--topic a=, needs JNDI or JNDI=NAME",
        "--factory a=b, needs JNDI",
        "--queue a --topic java:/a, keep one",
        "--queue a --defined a, leave out --defined",
        "--object-filter a\1b, XML cannot hold",
        "--listen Nobody=a, [shop/Billing]",
        "--object-filter maxdepth=x, jdk.serialFilter"
    })
    void anOptionThatCannotActIsRefused(String options, String words) throws IOException {
        assertRefused(liberty(war(Base.class, Billing.class), options.split(" ")), words);
    }
}
