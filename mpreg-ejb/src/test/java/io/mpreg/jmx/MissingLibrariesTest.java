package io.mpreg.jmx;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The applications of a Liberty folder that use the API without its library. */
class MissingLibrariesTest {

    private static final String BEAN = "Lio/mpreg/api/queue/MpregConsumer;";
    private static final String LIBRARY = "<classloader commonLibraryRef='mpreg'/>";

    @TempDir Path server;

    private final List<String> warnings = new ArrayList<>();

    /** Returns an archive as text; the arguments are names and contents in turn. */
    private static String zip(String... entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (int i = 0; i < entries.length; i += 2) {
                zip.putNextEntry(new ZipEntry(entries[i]));
                zip.write(entries[i + 1].getBytes(ISO_8859_1));
            }
        }
        return bytes.toString(ISO_8859_1);
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(server.resolve(name).getParent());
        Files.writeString(server.resolve(name), content, ISO_8859_1);
    }

    private void checkTwice() {
        MissingLibraries watch = new MissingLibraries(server, Runnable::run, warnings::add);
        watch.check();
        watch.check();
    }

    @Test
    void eachApplicationWithoutTheLibraryIsNamedOnce() throws IOException {
        String war = zip("WEB-INF/classes/Bean.class", BEAN);
        write("dropins/dropped.war", war);
        write(
                "apps/shop.ear",
                zip(
                        "lib/other.jar",
                        zip("Other.class", ""),
                        "web.war",
                        zip("index.html", ""),
                        "beans.jar",
                        zip("Bean.class", BEAN)));
        write("apps/open.war/WEB-INF/classes/Bean.class", BEAN);
        write(
                "server.xml",
                "<server><include location='more.xml'/><enterpriseApplication location='shop.ear'/></server>");
        write(
                "more.xml",
                "<server><include location='server.xml'/><webApplication location='open.war'><classloader delegation='parentLast'/></webApplication></server>");

        checkTwice();

        assertThat(warnings)
                .map(text -> text.split(" ", -1)[1])
                .containsExactly("dropped.war", "open.war", "shop.ear");
        assertThat(warnings).allMatch(text -> text.contains("commonLibraryRef=\"mpreg\""));
        assertThat(warnings.get(0)).contains("from dropins to apps");
    }

    @Test
    void anApplicationThatHasTheApiOrNeedsNoneIsNot() throws IOException {
        String war = zip("WEB-INF/classes/Bean.class", BEAN);
        write("apps/shared.war", war);
        write("apps/merged.war", war);
        write("dropins/plain.war", zip("WEB-INF/classes/Bean.class", "Ljakarta/inject/Inject;"));
        write(
                "dropins/bundled.war",
                zip(
                        "WEB-INF/classes/Bean.class",
                        BEAN,
                        "WEB-INF/lib/all.jar",
                        zip("io/mpreg/api/MpregClient.class", "")));
        write(
                "server.xml",
                "<server><webApplication location='shared.war'>"
                        + LIBRARY
                        + "</webApplication><webApplication id='m' location='merged.war'/><webApplication location='${elsewhere}/x.war'/></server>");
        write(
                "configDropins/overrides/m.xml",
                "<server><webApplication id='m'>" + LIBRARY + "</webApplication></server>");
        write("dropins/wrong.war", war);

        checkTwice();

        assertThat(warnings).singleElement().asString().contains("wrong.war");
    }

    @Test
    void aGlobalLibraryMayHaveTheApi() throws IOException {
        write("dropins/dropped.war", zip("WEB-INF/classes/Bean.class", BEAN));
        write(
                "server.xml",
                "<server><library id='global'><file name='mpreg-api.jar'/></library></server>");

        checkTwice();

        assertThat(warnings).isEmpty();
    }
}
