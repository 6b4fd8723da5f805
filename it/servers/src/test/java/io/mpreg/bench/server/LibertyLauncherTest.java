package io.mpreg.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.bench.server.deploy.Deployment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibertyLauncherTest {

    @TempDir Path folder;

    @Test
    void eachApplicationWithMessageDrivenBeansStartsAloneAfterTheOthers() throws IOException {
        List<Path> archives =
                List.of(
                        war("annotated", "classes/A.class", "Ljakarta/ejb/MessageDriven;"),
                        war("plain", "classes/B.class", "Ljakarta/ejb/Stateless;"),
                        war("declared", "ejb-jar.xml", "<message-driven id='C'>"));

        assertThat(LibertyLauncher.applicationElements(Deployment.of(archives)))
                .map(element -> element.replaceAll(".*? (id=.*?)>.*", "$1").replace("\"", ""))
                .containsExactly(
                        "id=deployed-1 name=plain location=plain.war",
                        "id=deployed-2 name=annotated location=annotated.war"
                                + " startAfterRef=mpreg,deployed-1",
                        "id=deployed-3 name=declared location=declared.war"
                                + " startAfterRef=mpreg,deployed-1,deployed-2");
    }

    private Path war(String name, String file, String content) throws IOException {
        Path war = folder.resolve(name + ".war");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(war))) {
            zip.putNextEntry(new ZipEntry("WEB-INF/" + file));
            zip.write(content.getBytes(StandardCharsets.UTF_8));
        }
        return war;
    }
}
