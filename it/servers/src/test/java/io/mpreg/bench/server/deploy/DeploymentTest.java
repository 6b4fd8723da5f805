package io.mpreg.bench.server.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.bench.UsageException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeploymentTest {

    @TempDir Path folder;

    @Test
    void findsTheFeaturesInNamesClassesAndNestedLibraries() throws IOException {
        byte[] library = zip(Map.of("A.class", "Ljakarta/mail/Session;".getBytes(UTF_8)));
        byte[] war =
                zip(
                        Map.of(
                                "index.jsp",
                                new byte[0],
                                "notes.txt",
                                "jakarta/faces/".getBytes(UTF_8),
                                "WEB-INF/classes/META-INF/persistence.xml",
                                new byte[0],
                                "WEB-INF/lib/a.jar",
                                library));
        Path ear = Files.write(folder.resolve("my shop.EAR"), zip(Map.of("web.war", war)));

        Deployment deployment = Deployment.of(List.of(ear)).get(0);

        assertThat(deployment.fileName()).isEqualTo("my shop.ear");
        assertThat(deployment.features())
                .containsExactly("jndi-1.0", "mail-2.1", "pages-3.1", "persistence-3.1");
    }

    @Test
    void refusesWhatNoServerCouldDeployWithTheCause() throws IOException {
        byte[] war = zip(Map.of("index.html", new byte[100]));
        refused("there is no file", folder.resolve("absent.war"));
        refused("is a folder", folder);
        refused("does not end in .war", Files.write(folder.resolve("a.zip"), war));
        refused(
                "cannot be read as an archive",
                Files.write(folder.resolve("empty.war"), new byte[0]));
        refused(
                "cannot be read as an archive",
                Files.write(folder.resolve("cut.war"), Arrays.copyOf(war, 60)));
        refused("MPREG itself uses", Files.write(folder.resolve("mpreg.war"), war));
        refused("'${'", Files.write(folder.resolve("a${b}.war"), war));
        refused(
                "would both be",
                Files.write(folder.resolve("a.war"), war),
                Files.write(folder.resolve("a.ear"), war));
    }

    private static void refused(String cause, Path... files) {
        assertThatThrownBy(() -> Deployment.of(List.of(files)))
                .isInstanceOf(UsageException.class)
                .hasMessageContainingAll(cause, files[0].toString());
    }

    private static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }
}
